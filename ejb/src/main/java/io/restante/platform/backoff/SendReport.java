package io.restante.platform.backoff;

import java.time.Duration;

/**
 * The result of a send for the back-off.
 *
 * @param accepted whether the target has accepted a message
 * @param failure the code of the reason to back off, or null
 * @param retryAfter the wait that the target asks for, or null
 * @param idle whether the back-off has no reason any more, although nothing was accepted
 * @param keptFailures how many earlier failures still double the wait. With 0, the waits begin
 *     again
 */
public record SendReport(
    boolean accepted, String failure, Duration retryAfter, boolean idle, int keptFailures) {
  public static final int ALL_FAILURES = Integer.MAX_VALUE;

  public static final SendReport ACCEPTED = new SendReport(true, null, null, false, ALL_FAILURES);
  public static final SendReport UNDECIDED = new SendReport(false, null, null, false, ALL_FAILURES);
  public static final SendReport IDLE = new SendReport(false, null, null, true, ALL_FAILURES);

  public static SendReport failed(String code, Duration retryAfter) {
    return new SendReport(false, code, retryAfter, false, ALL_FAILURES);
  }

  /** Returns true if the target has accepted a message, or has shown otherwise that it works. */
  public boolean passed() {
    return accepted || idle;
  }

  /** Returns this report with a limit for the earlier failures that count. */
  public SendReport keeping(int failures) {
    return new SendReport(accepted, failure, retryAfter, idle, failures);
  }
}
