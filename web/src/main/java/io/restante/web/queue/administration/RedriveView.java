package io.restante.web.queue.administration;

import io.restante.queue.redrive.RedriveFilter;
import io.restante.queue.redrive.RedriveJobs;
import io.restante.queue.redrive.RedriveProgress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * A redrive of dead letters, and its progress.
 *
 * @param redriven messages that have returned to the queue, or have moved
 * @param skipped dead letters that were selected, but have expired or were refused by the target
 * @param finishedAt absent while the redrive runs
 */
@Schema(name = "Redrive")
public record RedriveView(
    String jobId,
    State state,
    RedriveRequest.Filter filter,
    long max,
    Integer ratePerSecond,
    long redriven,
    long skipped,
    Map<String, Long> skippedFor,
    Instant createdAt,
    Instant finishedAt,
    String to,
    Boolean includePending,
    Boolean toSource,
    Boolean stopped,
    String waitingFor,
    Instant waitingSince) {
  /** The state of a redrive. */
  @Schema(name = "RedriveState")
  public enum State {
    RUNNING,
    DONE
  }

  static RedriveView of(RedriveProgress progress) {
    RedriveFilter filter = progress.options().filter();
    RedriveProgress.Wait waiting = progress.waiting();
    return new RedriveView(
        progress.redriveId(),
        progress.finishedAt() == null ? State.RUNNING : State.DONE,
        new RedriveRequest.Filter(
            filter.reason(),
            filter.orderingKey(),
            filter.firstSeenFrom(),
            filter.firstSeenBefore()),
        progress.options().max(),
        progress.options().ratePerSecond(),
        progress.redriven(),
        progress.skipped(),
        progress.skippedFor().isEmpty() ? null : progress.skippedFor(),
        progress.createdAt(),
        progress.finishedAt(),
        progress.options().to(),
        progress.options().includePending() ? true : null,
        progress.options().toSource() ? true : null,
        progress.stopped() ? true : null,
        waiting == null ? null : waiting.code(),
        waiting == null ? null : waiting.since());
  }

  /** The result of a dry run. */
  @Schema(name = "RedrivePreview")
  public record Preview(boolean dryRun, long redriven, long skipped, long through, String etag) {
    static Preview of(RedriveJobs.Preview preview) {
      return new Preview(
          true, preview.redriven(), preview.skipped(), preview.through(), preview.etag());
    }
  }

  /** The newest redrives of a queue. */
  @Schema(name = "RedriveList")
  public record Jobs(List<RedriveView> jobs) {}
}
