package io.restante.bench;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.Function;

/** Reads the lists of the REST API, in pages of the largest size. */
public final class ListPages {
  private ListPages() {}

  /**
   * Reads all pages of a list. Returns the number of items in this field.
   *
   * @param get returns the response to a path with a query
   */
  public static int count(Function<String, JsonNode> get, String path, String field) {
    String first = path + (path.contains("?") ? "&" : "?") + "limit=100";
    JsonNode page = get.apply(first);
    int items = page.path(field).size();
    while (page.path("hasMore").asBoolean()) {
      page = get.apply(first + "&cursor=" + page.path("nextCursor").asText());
      items += page.path(field).size();
    }
    return items;
  }
}
