package io.restante.adapter;

import static io.restante.adapter.DeliveryBatches.MIN_BATCH_SIZE;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.adapter.DeliveryBatches.Batch.Member;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DeliveryBatchesTest {
  private final DeliveryBatches batches = new DeliveryBatches();

  @Test
  void fewMessagesDoNotWaitForEachOther() {
    assertThat(receive(MIN_BATCH_SIZE - 1).get(0).begin()).isDone();
  }

  @Test
  void batchEndsWithItsLastMessageAlsoIfSomeNeverBegin() {
    List<Member> members = receive(MIN_BATCH_SIZE);
    CompletableFuture<Void> end = members.get(0).begin();

    members.stream().skip(1).forEach(Member::settled);
    assertThat(end).isNotDone();

    members.get(0).settled();
    assertThat(end).isDone();
  }

  @Test
  void onlyTheLastBatchOfABacklogEnds() {
    List<Member> first = receive(MIN_BATCH_SIZE);
    CompletableFuture<Void> endOfFirst = first.get(0).begin();
    List<Member> prefetched = receive(MIN_BATCH_SIZE);

    first.forEach(Member::settled);
    CompletableFuture<Void> endOfLast = prefetched.get(0).begin();
    prefetched.forEach(Member::settled);

    assertThat(endOfFirst).isNotDone();
    assertThat(endOfLast).isDone();
  }

  private List<Member> receive(int messages) {
    return Stream.generate(batches.add(messages)::member).limit(messages).toList();
  }
}
