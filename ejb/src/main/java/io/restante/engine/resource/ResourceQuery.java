package io.restante.engine.resource;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;

/**
 * A page of a list that a caller asks for.
 *
 * @param prefix the start of the names, or {@code ""}
 * @param state null for all states
 * @param sort {@link #BY_NAME}, or a number of the items, the highest first
 * @param cursor the cursor of the previous page, or null
 */
public record ResourceQuery(
    String domain, String prefix, ListedState state, String sort, int limit, String cursor) {
  public static final String BY_NAME = "name";

  /**
   * @throws ValidationFailedException if the domain or the prefix is malformed
   */
  public ResourceQuery {
    Identifiers.require("domain", domain);
    if (!prefix.isEmpty()) {
      Identifiers.require("prefix", prefix);
    }
  }

  /** Returns the name of the list for {@link CursorCodec}. All pages of the list have the same. */
  String list(String collection) {
    return "%s/%s?prefix=%s&state=%s&sort=%s".formatted(domain, collection, prefix, state, sort);
  }
}
