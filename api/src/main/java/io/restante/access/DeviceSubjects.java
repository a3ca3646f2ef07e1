package io.restante.access;

import io.restante.error.ValidationFailedException;

/**
 * The subjects of tokens that have the claim of {@code restante.jwt.device-claim}, such as {@code
 * alice/restante-device:phone}.
 *
 * <p>A node with this setting refuses a token whose {@code sub} or device contains the separator.
 * So two different pairs never give one subject, and a token without the claim never matches such a
 * subject.
 */
public final class DeviceSubjects {
  /** No end of it is also its beginning, so the parts need no escapes. */
  private static final String SEPARATOR = "/restante-device:";

  private DeviceSubjects() {}

  /**
   * Returns the subject of a device.
   *
   * @param sub the claim {@code sub}
   * @param device the value of the device claim. A number is written in decimal digits
   * @throws ValidationFailedException if a part is blank or contains the separator
   */
  public static String of(String sub, String device) {
    String subject = sub.concat(SEPARATOR).concat(device);
    requireWellFormed(subject);
    return subject;
  }

  /** Returns true if a subject contains the separator. */
  public static boolean isOfDevice(String subject) {
    return subject.contains(SEPARATOR);
  }

  /** Returns true if a text may be the {@code sub} or the device of a token. */
  public static boolean isValidPart(String part) {
    return !part.isBlank() && !isOfDevice(part);
  }

  /**
   * Requires that a token can have this subject of a device.
   *
   * @throws ValidationFailedException unless it has one separator between two parts
   */
  public static void requireWellFormed(String subject) {
    String[] parts = subject.split(SEPARATOR, 2);
    if (parts.length < 2 || !isValidPart(parts[0]) || !isValidPart(parts[1])) {
      throw new ValidationFailedException(
          "subject", "must have '" + SEPARATOR + "' once, between the claim sub and the device");
    }
  }
}
