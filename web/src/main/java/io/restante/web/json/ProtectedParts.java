package io.restante.web.json;

import io.restante.access.Protection;
import java.util.List;

/**
 * The protected fields and headers of a resource, in a request or a response.
 *
 * @param fields JSON Pointers into the payload or value
 */
public record ProtectedParts(List<String> fields, List<String> headers) {

  /** Returns the view of a protection. Returns null if it is null or has no parts. */
  public static ProtectedParts of(Protection protection) {
    return protection == null || protection.isEmpty()
        ? null
        : new ProtectedParts(protection.fields(), protection.headers());
  }

  /** Returns the protection that a request wants, or null if the field is absent. */
  public static Protection wanted(ProtectedParts parts) {
    return parts == null ? null : new Protection(parts.fields, parts.headers);
  }
}
