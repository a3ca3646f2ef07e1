package io.restante.delivery.push;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The headers that a push adds to each call. Their values are secrets, so no error, log or answer
 * has them.
 *
 * @param values by their names, in any case
 */
record PushHeaders(SortedMap<String, String> values) {
  static final PushHeaders NONE = new PushHeaders(Collections.emptySortedMap());

  private static final String FIELD = "headers";
  private static final int MAX_HEADERS = 16;
  private static final int MAX_CHARACTERS = 8 << 10;
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9!#$%&'*+.^_`|~-]{1,64}");
  private static final Pattern VALUE = Pattern.compile("[\t -~]+");

  /** The headers of the connection, of the body, and of Restante. */
  private static final Pattern RESERVED =
      Pattern.compile(
          "(?i)host|connection|keep-alive|upgrade|expect|te|trailer|transfer-encoding"
              + "|traceparent|tracestate|(content|proxy|webhook|restante)-.*");

  /**
   * Returns the headers of a request, without the white space around their values.
   *
   * @throws ValidationFailedException if a header cannot be sent
   */
  static PushHeaders of(Map<String, String> wanted) {
    if (wanted.size() > MAX_HEADERS) {
      throw new ValidationFailedException(FIELD, "must have at most " + MAX_HEADERS + " headers");
    }
    SortedMap<String, String> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    wanted.forEach(
        (name, value) -> {
          require(
              NAME.matcher(name).matches(),
              name,
              "needs a name of 1 to 64 letters, digits and !#$%&'*+-.^_`|~, so no space or colon");
          require(!RESERVED.matcher(name).matches(), name, "is set by Restante");
          require(
              value != null && VALUE.matcher(value.strip()).matches(),
              name,
              "needs a value of printable ASCII characters");
          require(values.put(name, value.strip()) == null, name, "is there twice");
        });
    PushHeaders headers = new PushHeaders(Collections.unmodifiableSortedMap(values));
    if (headers.bytes().length > MAX_CHARACTERS) {
      throw new ValidationFailedException(
          FIELD, "must have at most " + MAX_CHARACTERS + " characters in all");
    }
    return headers;
  }

  static PushHeaders parse(byte[] clear) {
    SortedMap<String, String> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    new String(clear, US_ASCII)
        .lines()
        .map(line -> line.split(":", 2))
        .forEach(parts -> values.put(parts[0], parts[1]));
    return new PushHeaders(Collections.unmodifiableSortedMap(values));
  }

  /** Returns the stored form: a line with name, colon and value for each header. */
  byte[] bytes() {
    return values.entrySet().stream()
        .map(header -> header.getKey() + ":" + header.getValue())
        .collect(Collectors.joining("\n"))
        .getBytes(US_ASCII);
  }

  boolean isEmpty() {
    return values.isEmpty();
  }

  private static void require(boolean condition, String name, String otherwise) {
    if (!condition) {
      // A caller may have put a whole header in the place of its name.
      String shown = Identifiers.quote(name.replaceFirst("(?s)([: ]).+", "$1..."));
      throw new ValidationFailedException(
          FIELD, "has the header " + shown + ", which " + otherwise);
    }
  }

  @Override
  public String toString() {
    return values.keySet().toString();
  }
}
