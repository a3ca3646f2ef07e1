package io.restante.backoff;

import java.time.Duration;

/**
 * The result of a send for the back-off.
 *
 * @param accepted whether the target has accepted a message
 * @param failure the code of the reason to back off, or null
 * @param retryAfter the wait that the target asks for, or null
 * @param idle whether the back-off has no reason any more, although nothing was accepted
 */
public record SendReport(boolean accepted, String failure, Duration retryAfter, boolean idle) {
  public static final SendReport ACCEPTED = new SendReport(true, null, null, false);
  public static final SendReport UNDECIDED = new SendReport(false, null, null, false);
  public static final SendReport IDLE = new SendReport(false, null, null, true);

  public static SendReport failed(String code, Duration retryAfter) {
    return new SendReport(false, code, retryAfter, false);
  }
}
