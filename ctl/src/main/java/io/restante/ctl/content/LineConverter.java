package io.restante.ctl.content;

import io.restante.client.json.JsonObject;
import java.util.function.UnaryOperator;

/** Converts a line of the input to an item of a batch. */
@FunctionalInterface
public interface LineConverter {
  /**
   * Returns the item of a line, without the name of its target.
   *
   * @param id returns the id of the item for that of the line, which may be null
   */
  JsonObject itemOf(String line, UnaryOperator<String> id);
}
