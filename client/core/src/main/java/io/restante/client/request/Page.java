package io.restante.client.request;

import io.restante.client.json.JsonObject;
import java.util.List;

/**
 * One page of a {@link Listing}.
 *
 * @param json the whole answer, for further fields such as {@code total}
 */
public record Page<T>(List<T> items, JsonObject json) {
  public boolean hasMore() {
    return json.flag("hasMore");
  }

  /** Returns the cursor for {@link Listing#after}. The last page may have none. */
  public String nextCursor() {
    return json.text("nextCursor");
  }
}
