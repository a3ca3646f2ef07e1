package io.restante.web.topic.cloudevents;

import io.restante.error.ValidationFailedException;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The binary form of a CloudEvent: its attributes are HTTP headers, and its data is the body. */
public final class BinaryForm {
  private static final String PREFIX = "ce-";
  private static final Pattern ESCAPED = Pattern.compile("\\\\(.)");
  private static final Pattern PERCENT = Pattern.compile("%(\\p{XDigit}{2})");

  private BinaryForm() {}

  /** Returns true if a request has this form. A media type of CloudEvents has precedence. */
  public static boolean isUsed(HttpServletRequest http) {
    String type = http.getContentType();
    return http.getHeader(PREFIX + Attributes.VERSION) != null
        && (type == null || !type.toLowerCase(Locale.ROOT).startsWith("application/cloudevents"));
  }

  public static CloudEvent read(HttpServletRequest http, InputStream body) {
    Map<String, String> attributes = new HashMap<>();
    for (String header : Collections.list(http.getHeaderNames())) {
      String lower = header.toLowerCase(Locale.ROOT);
      if (lower.startsWith(PREFIX)) {
        String name = Attributes.requireName(lower.substring(PREFIX.length()));
        if (Collections.list(http.getHeaders(header)).size() > 1) {
          throw new ValidationFailedException(lower, "must have only one value");
        }
        attributes.put(name, decode(name, http.getHeader(header)));
      }
    }
    if (http.getContentType() != null) {
      attributes.put(Attributes.CONTENT_TYPE, http.getContentType());
    }
    try {
      return new CloudEvent(
          attributes,
          EventData.ofBytes(body.readAllBytes(), attributes.get(Attributes.CONTENT_TYPE)),
          Map.of(),
          false);
    } catch (IOException e) {
      throw new ValidationFailedException("The request body", "could not be read completely");
    }
  }

  /**
   * Removes quotes and percent-encoding. Any other percent sign stays, because the Java SDK does
   * not encode it.
   */
  private static String decode(String name, String value) {
    boolean quoted = value.length() > 1 && value.startsWith("\"") && value.endsWith("\"");
    String text =
        quoted ? ESCAPED.matcher(value.substring(1, value.length() - 1)).replaceAll("$1") : value;
    String octets =
        PERCENT
            .matcher(text)
            .replaceAll(
                code ->
                    Matcher.quoteReplacement(
                        Character.toString(Integer.parseInt(code.group(1), 16))));
    return EventData.utf8(octets.getBytes(StandardCharsets.ISO_8859_1))
        .filter(decoded -> StandardCharsets.US_ASCII.newEncoder().canEncode(value))
        .orElseThrow(() -> new ValidationFailedException(name, "must be percent-encoded UTF-8"));
  }
}
