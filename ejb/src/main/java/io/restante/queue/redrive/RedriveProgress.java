package io.restante.queue.redrive;

import java.time.Instant;

/**
 * A redrive job and its progress.
 *
 * @param redriven the messages that were returned to the queue, or moved
 * @param skipped the selected messages that have expired or that the target has refused. They stay
 *     parked
 * @param finishedAt null while the job runs
 * @param stopped whether an operator has ended the job
 */
public record RedriveProgress(
    String redriveId,
    RedriveOptions options,
    long redriven,
    long skipped,
    Instant createdAt,
    Instant finishedAt,
    boolean stopped) {}
