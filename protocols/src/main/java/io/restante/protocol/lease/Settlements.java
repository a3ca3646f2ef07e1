package io.restante.protocol.lease;

import io.restante.error.RestanteException;
import io.restante.list.Parts;
import io.restante.pipeline.Decision;
import io.restante.protocol.Conditions;
import io.restante.protocol.resource.Feed;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.Settlement;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The settlements of one consumer on their way to the database. Those of one kind share a command.
 * A failed one is repeated until its lease ends.
 */
final class Settlements {
  private static final int BATCH = 100;

  private final Holder holder;
  private final Feed feed;
  private final Map<Settlement, List<Wanted>> waiting = new EnumMap<>(Settlement.class);
  private int unfinished;

  /**
   * @param deadline by {@link Holder#now}
   * @param then gets the refusal, or null after the commit
   */
  record Wanted(
      Settlement how,
      DeliverySettlement delivery,
      long deadline,
      Consumer<RestanteException> then) {}

  Settlements(Holder holder, Feed feed) {
    this.holder = holder;
    this.feed = feed;
  }

  void add(Wanted wanted) {
    unfinished++;
    queue(wanted);
  }

  int unfinished() {
    return unfinished;
  }

  /** Starts the commands for the settlements that wait. */
  void submit() {
    for (Settlement how : List.copyOf(waiting.keySet())) {
      Parts.of(waiting.remove(how), BATCH).forEach(part -> submit(how, part));
    }
  }

  private void queue(Wanted wanted) {
    waiting.computeIfAbsent(wanted.how(), how -> new ArrayList<>()).add(wanted);
  }

  private void submit(Settlement how, List<Wanted> batch) {
    holder.call(
        () -> feed.settle(holder.owner(), how, batch.stream().map(Wanted::delivery).toList()),
        results -> onResults(batch, results));
  }

  private void onResults(List<Wanted> batch, Decision<List<? extends Decision<?>>> results) {
    List<Wanted> repeated = new ArrayList<>();
    for (int i = 0; i < batch.size(); i++) {
      Wanted wanted = batch.get(i);
      RestanteException refusal =
          results.refusal() != null ? results.refusal() : results.result().get(i).refusal();
      if (refusal != null && Conditions.mayPass(refusal) && holder.now() - wanted.deadline() < 0) {
        repeated.add(wanted);
      } else {
        unfinished--;
        wanted.then().accept(refusal);
      }
    }
    if (!repeated.isEmpty()) {
      holder.later(Holder.PAUSE, () -> repeat(repeated));
    }
  }

  /**
   * Does not wait for the next step of the strand: a rollback can come after the consumer's last
   * one.
   */
  private void repeat(List<Wanted> failed) {
    failed.forEach(this::queue);
    submit();
  }
}
