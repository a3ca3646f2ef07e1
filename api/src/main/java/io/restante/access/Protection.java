package io.restante.access;

import io.restante.error.Ranges;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.identifier.UnicodeText;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * The parts of messages, events or records that only some principals may read and write: see {@link
 * Capability#PROTECTED_READ} and {@link Capability#PROTECTED_WRITE}.
 *
 * @param fields up to 32 JSON Pointers into the payload or value, such as {@code /card}. A segment
 *     that is only an asterisk matches each element or field. The last segment names a field or one
 *     element
 * @param headers up to 32 names of headers. Their case makes no difference
 */
public record Protection(List<String> fields, List<String> headers) {
  /** The segment of a pointer that matches each element or field. */
  public static final String ANY = "*";

  private static final int MAX_PARTS = 32;
  private static final int LONGEST_POINTER = 256;
  private static final Pattern BAD_ESCAPE = Pattern.compile("~(?![01])");

  /** The protection of a resource without protected parts. */
  public static final Protection NONE = new Protection(List.of(), List.of());

  /**
   * Creates a protection. A list that is null is empty.
   *
   * @throws ValidationFailedException if a list is too long, or a pointer or a name is malformed
   */
  public Protection {
    fields = parts("protected.fields", fields, Protection::requirePointer);
    headers = parts("protected.headers", headers, Identifiers::require);
  }

  /** Returns a protection of fields only. */
  public static Protection ofFields(String... pointers) {
    return new Protection(List.of(pointers), List.of());
  }

  /** Returns true if no part is protected. */
  public boolean isEmpty() {
    return fields.isEmpty() && headers.isEmpty();
  }

  /** Returns true if a header is protected. */
  public boolean hasHeader(String name) {
    return headers.stream().anyMatch(name::equalsIgnoreCase);
  }

  /** Returns true if this protection has each part of another one. */
  public boolean includes(Protection other) {
    return fields.containsAll(other.fields) && other.headers.stream().allMatch(this::hasHeader);
  }

  private static List<String> parts(
      String field, List<String> parts, BiConsumer<String, String> check) {
    if (parts == null) {
      return List.of();
    }
    if (parts.size() > MAX_PARTS) {
      Ranges.exceeded(field, "must be at most " + MAX_PARTS + " strings");
    }
    for (int i = 0; i < parts.size(); i++) {
      String place = field + "[" + i + "]";
      if (parts.get(i) == null) {
        throw new ValidationFailedException(place, "must be a string");
      }
      check.accept(place, parts.get(i));
    }
    return parts.stream().distinct().toList();
  }

  private static void requirePointer(String field, String pointer) {
    UnicodeText.require(field, pointer);
    if (!pointer.startsWith("/") || pointer.length() > LONGEST_POINTER) {
      throw new ValidationFailedException(
          field,
          "must be a JSON Pointer such as /card or /items/*/price, with at most 256 characters");
    }
    if (BAD_ESCAPE.matcher(pointer).find()) {
      throw new ValidationFailedException(field, "must have ~0 for a ~ in a name, and ~1 for a /");
    }
    if (pointer.endsWith("/" + ANY) || pointer.endsWith("/")) {
      throw new ValidationFailedException(
          field, "must end with the name of a field. To protect all of /items, write /items");
    }
  }
}
