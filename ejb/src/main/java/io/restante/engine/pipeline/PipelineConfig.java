package io.restante.engine.pipeline;

import io.restante.platform.config.SettingsReader;

/**
 * The size and the limits of a pipeline.
 *
 * @param workers the number of threads; by default half of the cores, see ADR 1
 * @param batchUnits the greatest number of units of work in a batch, unless one request has more
 * @param batchBytes the greatest number of bytes in a batch, unless one request has more
 * @param waitingRequests the number of waiting requests from which new ones fail with OVERLOADED
 * @param waitingBytes the same limit for the bytes of all waiting requests
 */
public record PipelineConfig(
    int workers, int batchUnits, long batchBytes, int waitingRequests, long waitingBytes) {
  private static final long MIB = 1L << 20;

  /** Reads {@code restante.pipeline.*}. */
  public static PipelineConfig read(SettingsReader settings) {
    int halfOfCores = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    return new PipelineConfig(
        (int) settings.number("restante.pipeline.workers", halfOfCores, 1, 64),
        (int) settings.number("restante.pipeline.batch-units", 256, 1, 4_096),
        settings.number("restante.pipeline.batch-bytes", 4 * MIB, 1, 256 * MIB),
        (int) settings.number("restante.pipeline.waiting-requests", 10_000, 1, 1_000_000),
        settings.number("restante.pipeline.waiting-bytes", 64 * MIB, 1, 4_096 * MIB));
  }

  /**
   * Returns the limits for large requests. One worker bounds the copies of their messages. They
   * have waited for their memory already, so one resource may use the whole limit of another
   * pipeline.
   */
  PipelineConfig forLarge() {
    return new PipelineConfig(
        1,
        batchUnits,
        batchBytes,
        waitingRequests,
        PipelineAdmission.LANE_LIMIT_DIVISOR * waitingBytes);
  }
}
