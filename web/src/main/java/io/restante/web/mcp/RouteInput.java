package io.restante.web.mcp;

import io.restante.web.json.UnreadJson;
import java.util.HashMap;
import java.util.Map;

/**
 * The arguments of a tool, as the parts of a request.
 *
 * @param values the path parameters, the query parameters and the idempotency key, by the names of
 *     their arguments
 * @param body the fields of the request body
 */
record RouteInput(Map<String, String> values, Map<String, UnreadJson> body) {

  RouteInput withValue(String name, String value) {
    Map<String, String> changed = new HashMap<>(values);
    changed.put(name, value);
    return new RouteInput(changed, body);
  }

  RouteInput withBody(Map<String, UnreadJson> fields) {
    return new RouteInput(values, fields);
  }
}
