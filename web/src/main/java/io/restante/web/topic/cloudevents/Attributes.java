package io.restante.web.topic.cloudevents;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.identifier.Times;
import io.restante.platform.keys.Sha256;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The names and the rules of the attributes of a CloudEvent. */
final class Attributes {
  static final String VERSION = "specversion";
  static final String ID = "id";
  static final String SOURCE = "source";
  static final String TYPE = "type";
  static final String TIME = "time";
  static final String KEY = "partitionkey";
  static final String CONTENT_TYPE = "datacontenttype";

  /** The position in the topic. It is a string, because integers of CloudEvents have 32 bits. */
  static final String POSITION = "restanteposition";

  static final String SUPPORTED_VERSION = "1.0";

  private static final Pattern NAME = Pattern.compile("[a-z0-9]{1,128}");

  /** RFC 3339 requires seconds and a year of four digits. The parser of the JDK does not. */
  private static final Pattern TIMESTAMP =
      Pattern.compile("(?i)\\d{4}-..-..T..:..:..(\\.\\d+)?(Z|[+-]..:..)");

  private Attributes() {}

  /** Requires the name of an attribute. Afterwards, an error may repeat it. */
  static String requireName(String name) {
    if (!isName(name)) {
      throw new ValidationFailedException(
          "The name of an attribute",
          "must be 1 to 128 characters of a-z and 0-9, without capitals, and not data. It is "
              + Identifiers.quote(name));
    }
    return name;
  }

  /** Returns a time in the spelling of RFC 3339, which readers of CloudEvents require. */
  static String time(String text) {
    return TIMESTAMP.matcher(text).matches() ? text : Times.parse(TIME, text).toString();
  }

  /** Requires that the attributes are valid and complete. */
  static void require(Map<String, String> attributes) {
    for (String name : List.of(VERSION, ID, SOURCE, TYPE)) {
      if (!attributes.containsKey(name)) {
        throw new ValidationFailedException(name, "is required");
      }
    }
    attributes.forEach(
        (name, value) -> {
          String rule = brokenRule(name, value);
          if (rule != null) {
            throw new ValidationFailedException(name, rule);
          }
        });
  }

  static boolean isValid(String name, String value) {
    return isName(name) && brokenRule(name, value) == null;
  }

  /** Returns the id of the event in a topic. Neither part can contain the zero byte. */
  static String eventId(String source, String id) {
    return HexFormat.of().formatHex(Sha256.of(source + '\0' + id));
  }

  static boolean isName(String name) {
    return NAME.matcher(name).matches() && !name.equals(EventData.DATA);
  }

  /** Returns the rule that a value breaks, or null. */
  private static String brokenRule(String name, String value) {
    if (value.chars().anyMatch(Character::isISOControl)) {
      return "must have no control characters";
    }
    return switch (name) {
      case VERSION -> value.equals(SUPPORTED_VERSION) ? null : "must be " + SUPPORTED_VERSION;
      case SOURCE, "dataschema" -> isUri(value) ? null : "must be a URI reference";
      case TIME ->
          isTime(value) ? null : "must be a time with an offset, such as 2026-11-30T12:00:00Z";
      case ID, CONTENT_TYPE, "subject" -> value.isEmpty() ? "must not be empty" : null;
      default -> null;
    };
  }

  private static boolean isUri(String value) {
    try {
      return !new URI(value).toString().isEmpty();
    } catch (URISyntaxException malformed) {
      return false;
    }
  }

  private static boolean isTime(String value) {
    try {
      Instant unused = Times.parse(TIME, value);
      return TIMESTAMP.matcher(value).matches();
    } catch (ValidationFailedException malformed) {
      return false;
    }
  }
}
