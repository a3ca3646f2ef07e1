package io.restante.content;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.UnicodeText;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The conversion of text and bytes to and from a payload. A payload is always a JSON value, as
 * text. Its content type says how to read it:
 *
 * <ul>
 *   <li>null: any JSON value
 *   <li>{@code text/…}: a JSON string with the text
 *   <li>any other: a JSON string with the bytes in base64. Restante writes the standard form with
 *       padding, and reads all forms of {@link Base64Text}
 * </ul>
 */
public final class Payloads {
  private static final int LONGEST_TYPE = 128;
  private static final int QUOTED_AT_ONCE = 1 << 16;
  private static final String TOKEN = "[A-Za-z0-9!#$%&'*+.^_`|~-]+";
  private static final Pattern MEDIA_TYPE = Pattern.compile(TOKEN + "/" + TOKEN + " *(;[ -~]*)?");
  private static final Pattern JSON = Pattern.compile("(?i)application/json *(;.*)?");
  private static final Pattern CHARSET = Pattern.compile("(?i); *charset=\"?([^\"; ]*)");
  private static final String SHORT_ESCAPES = "\"\\bfnrt/";
  private static final String ESCAPED = "\"\\\b\f\n\r\t/";

  /** The types of JMS messages. Each message has its type checked several times. */
  private static final Set<String> USUAL_TYPES = Set.of("application/octet-stream", "text/plain");

  private Payloads() {}

  /**
   * Returns a valid content type, or null for JSON. Null, an empty text and {@code
   * application/json} all mean JSON.
   *
   * @throws ValidationFailedException if it is no media type
   */
  public static String requireType(String contentType) {
    String type = contentType == null ? "" : contentType.strip();
    if (USUAL_TYPES.contains(type)) {
      return type;
    }
    if (type.isEmpty() || JSON.matcher(type).matches()) {
      return null;
    }
    if (!isType(type)) {
      throw new ValidationFailedException(
          "contentType",
          "must be a media type such as text/xml, with at most 128 ASCII characters");
    }
    return type;
  }

  /** Returns true if a text is a media type that Restante stores. */
  public static boolean isType(String text) {
    return USUAL_TYPES.contains(text)
        || (text.length() <= LONGEST_TYPE && MEDIA_TYPE.matcher(text).matches());
  }

  /** Returns true if the payload of a content type is a text. The type may be null. */
  public static boolean isText(String contentType) {
    return contentType != null && contentType.regionMatches(true, 0, "text/", 0, 5);
  }

  /** Returns the payload for a text. If the type is not for text, the bytes are its UTF-8. */
  public static String ofText(String contentType, String text) {
    String type = requireType(contentType);
    UnicodeText.require("payload", text);
    if (type == null) {
      return text;
    }
    return isText(type) ? quote(text) : ofBytes(type, text.getBytes(UTF_8));
  }

  /**
   * Returns the payload for bytes.
   *
   * @throws ValidationFailedException if the type is for text or JSON, and the bytes are not in its
   *     charset. The default is UTF-8
   */
  public static String ofBytes(String contentType, byte[] bytes) {
    String type = requireType(contentType);
    if (type != null && !isText(type)) {
      return '"' + Base64.getEncoder().encodeToString(bytes) + '"';
    }
    return ofText(type, decode(type, bytes));
  }

  /**
   * Returns bytes as text, in the charset of a content type. The default is UTF-8.
   *
   * @throws ValidationFailedException if the charset is unknown, or the bytes are not in it
   */
  public static String decode(String contentType, byte[] bytes) {
    try {
      return UnicodeText.require(
          "payload", charset(contentType).newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    } catch (CharacterCodingException malformed) {
      throw new ValidationFailedException("payload", "must be text in the charset of contentType");
    }
  }

  /**
   * Returns the content as text: the JSON, the text, or the bytes read as UTF-8.
   *
   * @throws ValidationFailedException if the payload does not fit the content type
   */
  public static String text(String contentType, String payload) {
    if (contentType == null) {
      return payload;
    }
    return isText(contentType) ? unquote(payload) : new String(bytes(contentType, payload), UTF_8);
  }

  /**
   * Returns the content as bytes. JSON and text are in UTF-8.
   *
   * @throws ValidationFailedException if the payload does not fit the content type
   */
  public static byte[] bytes(String contentType, String payload) {
    if (contentType == null || isText(contentType)) {
      return text(contentType, payload).getBytes(UTF_8);
    }
    return Base64Text.decode(unquote(payload)).orElseThrow(Payloads::notBase64);
  }

  /**
   * Returns a payload in standard base64 with padding if it has bytes in the URL-safe alphabet or
   * without padding. Any other payload stays as it is, also null and a malformed one. So does
   * standard base64 with line breaks, because stored hashes of requests include them.
   */
  public static String withStandardBase64(String contentType, String payload) {
    if (contentType == null || payload == null || isPlainBase64(payload)) {
      return payload;
    }
    try {
      String type = requireType(contentType);
      if (type == null || isText(type)) {
        return payload;
      }
      String line = Base64Text.withoutLineBreaks(unquote(payload));
      String standard = Base64Text.standard(line);
      return standard.equals(line) ? payload : quote(standard);
    } catch (ValidationFailedException malformed) {
      // The validation of the message reports it.
      return payload;
    }
  }

  /** Recognizes the usual string without a copy of it, which may have megabytes. */
  private static boolean isPlainBase64(String json) {
    return json.length() % 4 == 2
        && json.startsWith("\"")
        && json.endsWith("\"")
        && json.indexOf('\\') < 0
        && json.indexOf('-') < 0
        && json.indexOf('_') < 0;
  }

  /** Returns a text as a JSON string. */
  public static String quote(String text) {
    if (text.length() <= QUOTED_AT_ONCE) {
      return '"' + escape(text) + '"';
    }
    // One buffer for a text of megabytes would be doubled again and again.
    StringJoiner json = new StringJoiner("", "\"", "\"");
    for (int start = 0; start < text.length(); start += QUOTED_AT_ONCE) {
      json.add(escape(text.substring(start, Math.min(text.length(), start + QUOTED_AT_ONCE))));
    }
    return json.toString();
  }

  private static String escape(String text) {
    StringBuilder json = new StringBuilder();
    int copied = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' || c == '"' || c == '\\') {
        json.append(text, copied, i).append('\\');
        int known = ESCAPED.indexOf(c);
        if (known >= 0) {
          json.append(SHORT_ESCAPES.charAt(known));
        } else {
          json.append('u').append(HexFormat.of().toHexDigits(c));
        }
        copied = i + 1;
      }
    }
    return copied == 0 ? text : json.append(text.substring(copied)).toString();
  }

  private static String unquote(String payload) {
    String json = payload.strip();
    int end = json.length() - 1;
    if (end < 1 || json.charAt(0) != '"' || json.charAt(end) != '"') {
      throw notString();
    }
    if (json.indexOf('\\') < 0 && json.indexOf('"', 1) == end) {
      return json.substring(1, end);
    }
    StringBuilder text = new StringBuilder(end);
    int next = 1;
    while (next < end) {
      char c = json.charAt(next++);
      if (c == '"' || (c == '\\' && next == end)) {
        throw notString();
      } else if (c != '\\') {
        text.append(c);
      } else if (json.charAt(next) == 'u' && next + 4 < end) {
        text.append(character(json.substring(next + 1, next + 5)));
        next += 5;
      } else if (SHORT_ESCAPES.indexOf(json.charAt(next)) >= 0) {
        text.append(ESCAPED.charAt(SHORT_ESCAPES.indexOf(json.charAt(next++))));
      } else {
        throw notString();
      }
    }
    return text.toString();
  }

  private static char character(String digits) {
    if (!digits.chars().allMatch(HexFormat::isHexDigit)) {
      throw notString();
    }
    return (char) HexFormat.fromHexDigits(digits);
  }

  private static Charset charset(String type) {
    Matcher named = CHARSET.matcher(type == null ? "" : type);
    try {
      return named.find() ? Charset.forName(named.group(1)) : UTF_8;
    } catch (IllegalArgumentException unknown) {
      throw new ValidationFailedException("contentType", "must have a known charset");
    }
  }

  private static ValidationFailedException notString() {
    return new ValidationFailedException(
        "payload", "must be a JSON string, because contentType is present");
  }

  private static ValidationFailedException notBase64() {
    return new ValidationFailedException(
        "payload", "must be base64, because contentType does not begin with text/");
  }
}
