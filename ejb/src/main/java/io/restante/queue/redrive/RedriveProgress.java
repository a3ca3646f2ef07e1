package io.restante.queue.redrive;

import java.time.Instant;
import java.util.Map;

/**
 * A redrive job and its progress.
 *
 * @param redriven the messages that were returned to the queue, or moved
 * @param skipped the selected messages that have expired or that the target has refused. They stay
 *     parked
 * @param skippedFor their numbers by reason: EXPIRED, or the code of a refusal
 * @param finishedAt null while the job runs
 * @param stopped whether an operator has ended the job
 * @param waiting null unless the last batch was refused
 */
public record RedriveProgress(
    String redriveId,
    RedriveOptions options,
    long redriven,
    long skipped,
    Map<String, Long> skippedFor,
    Instant createdAt,
    Instant finishedAt,
    boolean stopped,
    Wait waiting) {
  /**
   * Why a job waits.
   *
   * @param code the error code of the last refusal. Null if an earlier build has postponed the job
   */
  public record Wait(String code, Instant since) {}
}
