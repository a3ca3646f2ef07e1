package io.restante.protocol.lease;

import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.RestanteException;
import io.restante.platform.list.ListChunks;
import io.restante.protocol.ErrorConditions;
import io.restante.protocol.resource.MessageFeed;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.Settlement;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Submits the settlements of one consumer in batches. Settlements of one kind share a command. A
 * failed settlement is retried until its lease ends.
 */
final class SettlementBatcher {
  private static final int BATCH_SIZE = 100;

  private final LeaseOwner holder;
  private final MessageFeed feed;
  private final Map<Settlement, List<PendingSettlement>> waiting = new EnumMap<>(Settlement.class);
  private int unfinished;

  /**
   * @param deadline by {@link LeaseOwner#now}
   * @param then gets the refusal, or null after the commit
   */
  record PendingSettlement(
      Settlement how,
      DeliverySettlement delivery,
      long deadline,
      Consumer<RestanteException> then) {}

  SettlementBatcher(LeaseOwner holder, MessageFeed feed) {
    this.holder = holder;
    this.feed = feed;
  }

  void add(PendingSettlement pending) {
    unfinished++;
    queue(pending);
  }

  int unfinished() {
    return unfinished;
  }

  /** Starts the commands for the settlements that wait. */
  void submit() {
    for (Settlement how : List.copyOf(waiting.keySet())) {
      ListChunks.of(waiting.remove(how), BATCH_SIZE).forEach(part -> submit(how, part));
    }
  }

  private void queue(PendingSettlement pending) {
    waiting.computeIfAbsent(pending.how(), how -> new ArrayList<>()).add(pending);
  }

  private void submit(Settlement how, List<PendingSettlement> batch) {
    holder.call(
        () ->
            feed.settle(
                holder.owner(), how, batch.stream().map(PendingSettlement::delivery).toList()),
        results -> onResults(batch, results));
  }

  private void onResults(
      List<PendingSettlement> batch, RequestDecision<List<? extends RequestDecision<?>>> results) {
    List<PendingSettlement> repeated = new ArrayList<>();
    for (int i = 0; i < batch.size(); i++) {
      PendingSettlement pending = batch.get(i);
      RestanteException refusal =
          results.refusal() != null ? results.refusal() : results.result().get(i).refusal();
      if (refusal != null
          && ErrorConditions.mayPass(refusal)
          && holder.now() - pending.deadline() < 0) {
        repeated.add(pending);
      } else {
        unfinished--;
        pending.then().accept(refusal);
      }
    }
    if (!repeated.isEmpty()) {
      holder.later(LeaseOwner.RETRY_DELAY, () -> repeat(repeated));
    }
  }

  /**
   * Does not wait for the next step of the serial executor: a rollback can come after the
   * consumer's last one.
   */
  private void repeat(List<PendingSettlement> failed) {
    failed.forEach(this::queue);
    submit();
  }
}
