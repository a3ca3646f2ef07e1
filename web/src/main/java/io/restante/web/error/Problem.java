package io.restante.web.error;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A problem document (RFC 9457). */
public record Problem(
    String type,
    String title,
    int status,
    String detail,
    ErrorCode code,
    boolean retryable,
    Long retryAfterSeconds,
    String requestId) {
  public static final String MEDIA_TYPE = "application/problem+json";

  private static final String TYPE = "urn:restante:problem:";

  /** Text of a client cannot match, because its quotes are escaped. */
  private static final Pattern TYPE_IN_DOCUMENT =
      Pattern.compile("\"type\":\"" + TYPE + "(\\w+)\"");

  public static Problem of(RestanteException refusal, String requestId) {
    ErrorCode code = refusal.code();
    return new Problem(
        TYPE + code.name(),
        title(code),
        code.status(),
        refusal.getMessage(),
        code,
        code.retryable(),
        refusal.retryAfter().map(Problem::wholeSeconds).orElse(null),
        requestId);
  }

  /** Returns the code of a document that this or an earlier build has written. */
  public static Optional<ErrorCode> codeIn(byte[] document) {
    Matcher type = TYPE_IN_DOCUMENT.matcher(new String(document, StandardCharsets.ISO_8859_1));
    return type.find()
        ? Stream.of(ErrorCode.values())
            .filter(code -> code.name().equals(type.group(1)))
            .findFirst()
        : Optional.empty();
  }

  /** Returns the same problem for a refusal that a retry would get again. */
  public Problem withoutRetry() {
    return new Problem(type, title, status, detail, code, false, null, requestId);
  }

  private static String title(ErrorCode code) {
    String words = code.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    return Character.toUpperCase(words.charAt(0)) + words.substring(1);
  }

  private static long wholeSeconds(Duration duration) {
    return Math.max(1, duration.plusNanos(999_999_999).toSeconds());
  }
}
