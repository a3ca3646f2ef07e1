package io.restante.scheduling.schedule;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.resource.CursorCodec;
import io.restante.error.NotFoundException;
import io.restante.identifier.Times;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.precondition.Precondition;
import io.restante.queue.MessageState;
import io.restante.queue.service.QueueReader;
import io.restante.queue.store.MessageStore;
import io.restante.queue.store.ProducerMessageId;
import io.restante.schedule.ScheduleAddress;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** The past occurrences of schedules: shows them, and sends those that are missing. */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class ScheduleHistory {
  /** The most transactions of one backfill. */
  private static final int MAX_BATCHES = 100;

  @Inject private AccessControl access;
  @Inject private ScheduleStore store;
  @Inject private HistoryStore history;
  @Inject private QueueReader queues;
  @Inject private MessageStore messages;
  @Inject private UnplannedSends sends;
  @Inject private TransactionRetry retry;
  @Inject private CursorCodec cursors;

  /**
   * An entry with its message.
   *
   * @param messageId null if the occurrences were skipped
   * @param messageState null unless the present target is a queue that knows the message
   */
  public record ListedEntry(HistoryEntry entry, String messageId, MessageState messageState) {}

  /** A page of the history, the newest entry first. */
  public record Page(List<ListedEntry> entries, boolean hasMore, String nextCursor) {}

  public Page page(Caller caller, ScheduleAddress address, HistoryQuery query) {
    access.require(caller, Capability.SCHEDULE_MANAGE, address);
    Schedule schedule = store.find(address).orElseThrow(NotFoundException::new);
    String list =
        "occurrences %d %s %s %s"
            .formatted(schedule.id(), query.from(), query.to(), query.outcome());
    String place =
        query.cursor() == null
            ? Times.atMostLast(Objects.requireNonNullElse(query.to(), Instant.MAX)) + " "
            : cursors.decryptText(list, query.cursor());
    String[] before = place.split(" ", 2);
    List<HistoryEntry> found =
        history.page(schedule.id(), query, Instant.parse(before[0]), before[1]);
    List<HistoryEntry> page = found.stream().limit(query.limit()).toList();
    String next =
        page.stream()
            .map(entry -> entry.dueAt() + " " + entry.origin())
            .reduce(place, (earlier, later) -> later);
    return new Page(
        withMessages(schedule, page), found.size() > page.size(), cursors.encryptText(list, next));
  }

  private List<ListedEntry> withMessages(Schedule schedule, List<HistoryEntry> page) {
    Function<HistoryEntry, String> id =
        entry ->
            entry.outcome().hasMessage() ? schedule.messageId(entry.origin(), entry.dueAt()) : null;
    List<ProducerMessageId> ids =
        schedule.queue().flatMap(queues::find).stream()
            .flatMap(
                queue ->
                    page.stream()
                        .map(id)
                        .filter(Objects::nonNull)
                        .map(sent -> new ProducerMessageId(queue.id(), sent)))
            .toList();
    Map<String, MessageState> states = new HashMap<>();
    messages.sent(ids).forEach(message -> states.put(message.messageId(), message.state()));
    return page.stream()
        .map(entry -> new ListedEntry(entry, id.apply(entry), states.get(id.apply(entry))))
        .toList();
  }

  /**
   * Runs a backfill in batches, each in its own transaction. A crash leaves the committed ones,
   * which a repetition skips.
   */
  public Backfill.Result backfill(
      Caller caller, ScheduleAddress address, Backfill range, Precondition precondition) {
    Backfill.Result total = new Backfill.Result(0, 0, range.from());
    for (int batch = 0; batch < MAX_BATCHES && total.nextFrom() != null; batch++) {
      Backfill rest = new Backfill(total.nextFrom(), range.to(), range.dryRun());
      RequestDecision<Backfill.Result> next =
          RequestDecision.from(
              () -> retry.call(() -> sends.backfill(caller, address, rest, precondition)));
      if (next.refusal() != null && total.sent() > 0) {
        return total;
      }
      total = total.then(next.require());
    }
    return total;
  }
}
