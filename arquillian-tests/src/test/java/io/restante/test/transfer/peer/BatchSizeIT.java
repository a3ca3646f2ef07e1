package io.restante.test.transfer.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.harness.TestServer;
import io.restante.test.proxy.Fault;
import io.restante.test.proxy.FaultProxy;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Batches that are too large for the way to the peer. */
@Tag("slow")
class BatchSizeIT extends PeerCase {
  private static final int MIB = 1 << 20;

  private final RestQueue source = transfer.source();

  BatchSizeIT() {
    super(Transfer.STRICT);
  }

  @BeforeEach
  void startProxy() throws IOException {
    connect(FaultProxy.to(TestServer.baseUri()));
  }

  @Test
  void batchIsHalvedAfter413AndAllMessagesArriveInOrder() {
    // A message would be parked if a refusal counted as an attempt.
    source.put(Map.of("ordering", Transfer.STRICT, "maxAttempts", 1)).expect(200);
    proxy.always(Fault.limitBodies(MIB));
    List<String> first = enqueueForEachKey("first", 100, 12_000);
    List<String> second = enqueueForEachKey("second", 100, 10);

    transfer.forwardTo(peer);

    transfer.awaitAcknowledged();
    List<String> arrived = transfer.target().drain();
    assertThat(arrived).hasSize(200).containsAll(first).containsAll(second);
    for (int key = 0; key < 100; key++) {
      assertThat(arrived).containsSubsequence(first.get(key), second.get(key));
    }
  }

  @Test
  void messageThatIsRefusedAloneIsParkedAndTheOthersArrive() {
    proxy.always(Fault.limitBodies(10_000));
    source
        .enqueue("large", Map.of("orderingKey", "other", "payload", "x".repeat(12_000)))
        .expect(201);
    List<String> small = enqueueForEachKey("small", 3, 10);

    transfer.forwardTo(peer);

    await().atMost(Transfer.LIMIT).until(() -> source.counter("storedMessages") == 1);
    await().atMost(Transfer.LIMIT).until(() -> source.state("large").equals("DEAD_LETTERED"));
    assertThat(source.inspect("large").text("reason")).isEqualTo("HTTP_413");
    assertThat(transfer.target().drain()).containsExactlyInAnyOrderElementsOf(small);

    proxy.always(Fault.NONE);
    source.act("redrive", "large").expect(200);
    await().atMost(Transfer.LIMIT).until(() -> source.state("large").equals("ACKED"));
  }

  @Test
  void batchIsHalvedAfterATimeout() {
    // The time limit of a request is half of the lease.
    source
        .put(Map.of("ordering", Transfer.STRICT, "maxAttempts", 20, "maxLeaseSeconds", 4))
        .expect(200);
    proxy.always(
        request ->
            (request.bodyBytes() > 30_000 ? Fault.delay(Transfer.LIMIT) : Fault.NONE)
                .apply(request));
    List<String> ids = enqueueForEachKey("m", 4, 12_000);

    transfer.forwardTo(peer);

    transfer.awaitAcknowledged();
    assertThat(transfer.target().drain()).containsExactlyInAnyOrderElementsOf(ids);
  }

  private List<String> enqueueForEachKey(String prefix, int keys, int bytes) {
    List<String> ids = IntStream.range(0, keys).mapToObj(key -> prefix + key).toList();
    for (int key = 0; key < keys; key++) {
      source
          .enqueue(ids.get(key), Map.of("orderingKey", "key" + key, "payload", "x".repeat(bytes)))
          .expect(201);
    }
    return ids;
  }
}
