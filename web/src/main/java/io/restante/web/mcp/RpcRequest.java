package io.restante.web.mcp;

import io.restante.error.ValidationFailedException;
import io.restante.web.json.UnreadJson;
import java.io.InputStream;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A request or a notification of JSON-RPC.
 *
 * @param id null for a notification
 */
record RpcRequest(UnreadJson id, String method, Map<String, UnreadJson> params) {

  private static final Pattern INTEGER = Pattern.compile("-?\\d+");

  /**
   * Reads a request body.
   *
   * @throws RpcError if the body is not one request or notification
   */
  static RpcRequest read(InputStream body) {
    try {
      return of(UnreadJson.read(body).fields());
    } catch (ValidationFailedException malformed) {
      throw new RpcError(RpcError.PARSE_ERROR, malformed.getMessage());
    }
  }

  private static RpcRequest of(Map<String, UnreadJson> message) {
    require(
        "2.0".equals(string(message, "jsonrpc")),
        "The request body must be one object with \"jsonrpc\": \"2.0\". Batches are not supported.");
    String method = string(message, "method");
    require(method != null, "method must be a string.");
    UnreadJson id = message.get("id");
    require(
        id == null
            ? method.startsWith("notifications/")
            : id.isString() || INTEGER.matcher(id.text()).matches(),
        "id must be a string or a whole number.");
    UnreadJson params = message.get("params");
    require(params == null || params.isObject(), "params must be an object.");
    return new RpcRequest(id, method, params == null ? Map.of() : params.fields());
  }

  boolean callsTool() {
    return method.equals("tools/call");
  }

  /** Returns a parameter, or null if it is not a string. */
  String text(String parameter) {
    return string(params, parameter);
  }

  /** Returns a field of {@code _meta} that the protocol defines, or null. */
  UnreadJson meta(String name) {
    return params
        .getOrDefault("_meta", UnreadJson.NULL)
        .fields()
        .get("io.modelcontextprotocol/" + name);
  }

  private static String string(Map<String, UnreadJson> fields, String name) {
    UnreadJson value = fields.get(name);
    return value != null && value.isString() ? value.plain() : null;
  }

  private static void require(boolean valid, String rule) {
    if (!valid) {
      throw new RpcError(RpcError.INVALID_REQUEST, rule);
    }
  }
}
