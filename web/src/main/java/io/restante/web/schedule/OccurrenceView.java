package io.restante.web.schedule;

import io.restante.queue.MessageState;
import io.restante.schedule.Occurrence;
import io.restante.scheduling.schedule.Backfill;
import io.restante.scheduling.schedule.HistoryEntry;
import io.restante.scheduling.schedule.ScheduleHistory;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * An occurrence of a plan. Its times have no milliseconds, as in its id.
 *
 * @param local the time in the zone of the schedule
 * @param moved whether a clock change has moved it
 */
@Schema(name = "Occurrence")
public record OccurrenceView(String dueAt, String local, String messageId, boolean moved) {
  static List<OccurrenceView> of(List<Occurrence> occurrences) {
    return occurrences.stream()
        .map(
            each ->
                new OccurrenceView(
                    each.dueAt().toInstant().toString(),
                    DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(each.dueAt()),
                    each.messageId(),
                    each.moved()))
        .toList();
  }

  /** Future occurrences. */
  @Schema(name = "NextOccurrences")
  public record Next(List<OccurrenceView> next) {}

  /** The occurrence of a run. */
  @Schema(name = "ScheduleRun")
  public record Run(Instant dueAt, String messageId) {}

  /** The result of a backfill. If it has more, continue with {@code nextFrom} as {@code from}. */
  @Schema(name = "BackfillResult")
  public record Backfilled(int sent, int skipped, boolean hasMore, Instant nextFrom) {
    static Backfilled of(Backfill.Result result) {
      return new Backfilled(
          result.sent(), result.skipped(), result.nextFrom() != null, result.nextFrom());
    }
  }

  /** An occurrence that was sent, or consecutive ones that were skipped. */
  @Schema(name = "PastOccurrence")
  public record Decided(
      String dueAt,
      String lastDueAt,
      long count,
      HistoryEntry.Source origin,
      HistoryEntry.Outcome outcome,
      Instant decidedAt,
      String messageId,
      MessageState messageState) {
    private static Decided of(ScheduleHistory.ListedEntry listed) {
      HistoryEntry entry = listed.entry();
      return new Decided(
          entry.origin().format(entry.dueAt()),
          entry.origin().format(entry.lastDueAt()),
          entry.count(),
          entry.origin(),
          entry.outcome(),
          entry.decidedAt(),
          listed.messageId(),
          listed.messageState());
    }
  }

  /** A page of the history, the newest entry first. */
  @Schema(name = "OccurrencePage")
  public record History(List<Decided> occurrences, boolean hasMore, String nextCursor) {
    static History of(ScheduleHistory.Page page) {
      return new History(
          page.entries().stream().map(Decided::of).toList(), page.hasMore(), page.nextCursor());
    }
  }
}
