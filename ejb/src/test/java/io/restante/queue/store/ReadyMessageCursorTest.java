package io.restante.queue.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.resource.MessageVolume;
import io.restante.queue.QueuePolicy;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.MessageTerms;
import io.restante.queue.message.PlainTerms;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.message.QueueMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The rows and bodies that receives read, and the number of statements. */
class ReadyMessageCursorTest {
  private static final int KIB = 1 << 10;
  private static final int MIB = 1 << 20;
  private static final MessageVolume NO_LIMIT = new MessageVolume(Long.MAX_VALUE, Long.MAX_VALUE);

  private static final EncryptedBody BODY = new EncryptedBody(1, new byte[0]);

  private final QueueCounterRow counters = new QueueCounterRow(1);
  private final List<QueueMessage> stored = new ArrayList<>();
  private final List<String> loads = new ArrayList<>();
  private final List<Integer> reads = new ArrayList<>();
  private final MessageBodyBuffer bodies = new MessageBodyBuffer(this::read);
  private final ReadyMessageCursor ready =
      new ReadyMessageCursor(this::load, (first, limit, largest) -> List.of(), bodies);
  private int rows;
  private long maxBodiesAtOnce;

  @BeforeEach
  void begin() {
    ready.beginAt(List.of(), 1L, null);
  }

  @Test
  void manySmallReceivesNeedOneStatement() {
    store(1_000, 256 * KIB);
    for (int i = 1; i < 64; i++) {
      ready.expect(request(1, MIB));
    }

    lease(request(1, MIB), NO_LIMIT);

    assertThat(loads).containsExactly("64 rows with bodies of 262144");
    assertThat(reads).isEmpty();
  }

  @Test
  void nothingIsReadIfNoMessageMayBeLeased() {
    store(10, KIB);

    assertThat(lease(request(10, MIB), new MessageVolume(0, MIB))).isZero();

    assertThat(loads).isEmpty();
  }

  @Test
  void limitsOfTheQueueAlsoLimitWhatIsRead() {
    store(10, 100);

    assertThat(lease(request(10, MIB), new MessageVolume(4, 250))).isEqualTo(2);

    assertThat(loads).containsExactly("4 rows with bodies of 62");
    assertThat(reads).containsExactly(2);
  }

  @Test
  void bodiesThatAreTooLargeForTheReceiveAreNotRead() {
    store(100, KIB);

    assertThat(lease(request(100, 10), NO_LIMIT)).isZero();

    assertThat(loads).containsExactly("100 rows with bodies of 0");
    assertThat(reads).isEmpty();
  }

  @Test
  void largeBodiesAreReadTogether() {
    store(100, 400 * KIB);

    assertThat(lease(request(100, 16 * MIB), NO_LIMIT)).isEqualTo(40);

    assertThat(loads).containsExactly("100 rows with bodies of 167772");
    assertThat(reads).containsExactly(40);
  }

  @Test
  void smallAndLargeBodiesStayWithinTheMemoryLimit() {
    for (int i = 0; i < 100; i++) {
      store(1, i % 2 == 0 ? MIB : 100 * KIB);
    }
    for (int i = 0; i < 20; i++) {
      ready.expect(request(1, 16 * MIB));
    }

    int leased = lease(request(100, 16 * MIB), NO_LIMIT);

    assertThat(leased).isBetween(26, 28);
    assertThat(maxBodiesAtOnce).isLessThanOrEqualTo(MessageBodyBuffer.MAX_BYTES);
    assertThat(bodies.hasRoomFor(MIB)).isFalse();
  }

  /**
   * Each message that is set aside adds a row to the next batch, so a few statements are enough.
   */
  @Test
  void messagesThatAreSetAsideAreReadInGrowingBatches() {
    store(1_000, 10);

    while (ready.maySetAside()) {
      assertThat(ready.first(new MessageVolume(1, MIB), NO_LIMIT)).isPresent();
      ready.setAside();
    }

    assertThat(loads).hasSizeLessThan(12);
    assertThat(rows).isEqualTo(ReadyMessageCursor.MAX_SET_ASIDE);
    assertThat(ready.first(new MessageVolume(1, MIB), NO_LIMIT)).isEmpty();
  }

  private int lease(ReceiveRequest request, MessageVolume free) {
    ready.begin(request);
    int leased = 0;
    long bytes = 0;
    while (leased < request.maxMessages()) {
      MessageVolume wanted =
          new MessageVolume(request.maxMessages() - leased, request.maxBytes() - bytes);
      MessageVolume room = new MessageVolume(free.messages() - leased, free.bytes() - bytes);
      Optional<QueueMessage> next = ready.first(wanted, room);
      if (next.isEmpty()
          || next.get().bytes() > Math.min(wanted.bytes(), room.bytes())
          || !bodies.hasRoomFor(next.get().bytes())) {
        break;
      }
      assertThat(ready.body(wanted, room)).isPresent();
      maxBodiesAtOnce = Math.max(maxBodiesAtOnce, bodies.bytesInMemory());
      ready.give();
      leased++;
      bytes += next.get().bytes();
    }
    return leased;
  }

  private List<QueueMessage> load(long first, int limit, long largest) {
    List<QueueMessage> found =
        stored.stream().filter(message -> message.place() >= first).limit(limit).toList();
    found.stream()
        .filter(message -> message.bytes() <= largest)
        .forEach(message -> bodies.hold(message, BODY));
    loads.add(limit + " rows with bodies of " + largest);
    rows += found.size();
    return found;
  }

  private Map<MessageKey, EncryptedBody> read(Collection<MessageKey> keys) {
    Map<MessageKey, EncryptedBody> found = new HashMap<>();
    stored.stream()
        .filter(message -> keys.contains(message.key()))
        .forEach(message -> found.put(message.key(), BODY));
    reads.add(keys.size());
    return found;
  }

  private void store(int messages, int bytes) {
    for (int i = 0; i < messages; i++) {
      MessageTerms terms = PlainTerms.of("m" + stored.size(), bytes);
      stored.add(QueueMessage.takeIn(terms, QueuePolicy.DEFAULT, counters, Instant.EPOCH));
    }
  }

  private static ReceiveRequest request(int messages, int bytes) {
    return new ReceiveRequest(null, messages, bytes, Duration.ofSeconds(30));
  }
}
