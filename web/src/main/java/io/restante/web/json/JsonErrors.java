package io.restante.web.json;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import io.restante.engine.body.JsonText;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The refusals of JSON. Each names the field, the cause, and the line and column. The messages of
 * Jackson only select the cause, because they quote content.
 */
final class JsonErrors {
  static final String BODY = "The request body";

  private static final int LONGEST_PATH = 100;

  /** The characters in names of fields that errors do not repeat. */
  private static final String UNREADABLE = "[^ -~]";

  private static final String BACKSLASH = "A backslash in a string must be written as \\\\";
  private static final String WORD =
      "A string needs double quotes. Besides numbers, only true, false and null have none";

  /** Parts of Jackson's messages with their causes. The first one that matches counts. */
  private static final List<Map.Entry<String, String>> CAUSES =
      List.of(
          Map.entry("Unrecognized token", WORD),
          Map.entry("Non-standard token", "JSON has no NaN and no Infinity"),
          Map.entry("Unrecognized character escape", BACKSLASH),
          Map.entry("hex-digit", BACKSLASH),
          Map.entry(
              "Illegal unquoted character",
              "A line break or a tab in a string must be written as \\n or \\t"),
          Map.entry("end-of-input", "It ends before all its quotes and brackets are closed"),
          Map.entry("comment", "JSON has no comments"),
          Map.entry("(code 8220 ", "Quotes must be straight, not typographic"),
          Map.entry("(code 39)", "Quotes must be double, not single"),
          Map.entry(
              "to start field name",
              "A name needs double quotes, which a shell may have removed. No comma may follow the last field"),
          Map.entry(
              "expecting comma",
              "A comma is missing, or a quote in a string is not written as \\\""),
          Map.entry("expecting a colon", "A colon is missing"),
          Map.entry(
              "numeric value",
              "A number has no plus sign, no leading zeros, and digits on both sides of its point"),
          Map.entry("close marker", "A bracket closes nothing"),
          Map.entry("expected a v", "A value is missing, or a comma follows the last element"));

  private static final List<Map.Entry<String, String>> LIMITS =
      List.of(
          Map.entry("nesting depth", "must have at most " + JsonText.MAX_DEPTH + " levels"),
          Map.entry("Number value", "must have numbers with at most 1,000 characters"),
          Map.entry("Name length", "must have names with at most 50,000 characters"));

  private JsonErrors() {}

  /** Returns true if the parser can continue after a failure. */
  static boolean isOfOneField(JsonMappingException failure) {
    return failure.getCause() == null;
  }

  /** Returns the refusal of a whole document. */
  static RestanteException of(IOException failure, BoundedParser json) {
    Throwable cause = failure;
    while (cause instanceof JsonMappingException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    if (cause instanceof RestanteException refusal) {
      return refusal;
    }
    if (cause instanceof JsonMappingException field) {
      return ofField(field);
    }
    if (cause instanceof StreamConstraintsException limit) {
      return new ValidationFailedException(
          readable(json.path()),
          select(LIMITS, limit).orElse("has a string that is too long")
              + place(json.currentLocation()));
    }
    if (cause instanceof JsonProcessingException syntax) {
      String near = json.path().isEmpty() ? "" : " in or after " + readable(json.path());
      return new ValidationFailedException(
          BODY,
          "is not well-formed JSON"
              + near
              + place(syntax.getLocation())
              + select(CAUSES, syntax).map(why -> ". " + why).orElse(""));
    }
    return new ValidationFailedException(
        BODY,
        cause instanceof CharacterCodingException
            ? "must be well-formed UTF-8. Convert it if it was saved in another encoding, such as Windows-1252"
            : "could not be read completely");
  }

  /** Returns the refusal of a field that is well-formed JSON. */
  static ValidationFailedException ofField(JsonMappingException failure) {
    String path =
        failure.getPath().stream()
            .map(
                step ->
                    step.getFieldName() == null
                        ? "[" + step.getIndex() + "]"
                        : "." + step.getFieldName())
            .collect(Collectors.joining());
    if (failure instanceof UnrecognizedPropertyException unknown) {
      return unknownField(path, unknown.getPropertyName(), unknown.getKnownPropertyIds());
    }
    String rule =
        failure instanceof MismatchedInputException mismatch
            ? "must be " + kind(mismatch.getTargetType())
            : failure instanceof BrokenRule ? failure.getOriginalMessage() : "is malformed";
    return new ValidationFailedException(readable(path), rule + place(failure.getLocation()));
  }

  /** Names the known field that differs only in case or underscores, or else all of them. */
  static ValidationFailedException unknownField(String path, String name, Collection<?> known) {
    String letters = name.replace("_", "").replace("-", "");
    List<String> fields =
        Stream.ofNullable(known)
            .flatMap(Collection::stream)
            .map(Object::toString)
            .sorted()
            .toList();
    String hint =
        fields.stream()
            .filter(letters::equalsIgnoreCase)
            .findFirst()
            .map(right -> ". Write " + right)
            .orElse(fields.isEmpty() ? "" : ". The fields are " + String.join(", ", fields));
    return new ValidationFailedException(readable(path), "is not a known field" + hint);
  }

  private static String kind(Class<?> type) {
    if (type == null || type.isRecord() || Map.class.isAssignableFrom(type)) {
      return "an object";
    }
    if (type.isEnum()) {
      return "one of " + Arrays.toString(type.getEnumConstants());
    }
    if (Collection.class.isAssignableFrom(type)) {
      return "an array";
    }
    if (type == Boolean.class || type == boolean.class) {
      return "true or false, without quotes";
    }
    return type == String.class ? "a string, in double quotes" : "a number, without quotes";
  }

  private static Optional<String> select(
      List<Map.Entry<String, String>> causes, JsonProcessingException failure) {
    return causes.stream()
        .filter(cause -> failure.getOriginalMessage().contains(cause.getKey()))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  private static String readable(String path) {
    if (path.isEmpty()) {
      return BODY;
    }
    String text = (path.startsWith(".") ? path.substring(1) : path).replaceAll(UNREADABLE, "?");
    return text.length() <= LONGEST_PATH ? text : text.substring(0, LONGEST_PATH) + "…";
  }

  private static String place(JsonLocation location) {
    return location == null || JsonLocation.NA.equals(location)
        ? ""
        : " (line " + location.getLineNr() + ", column " + location.getColumnNr() + ")";
  }
}
