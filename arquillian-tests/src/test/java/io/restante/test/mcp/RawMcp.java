package io.restante.test.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import java.util.regex.Matcher;

/** A client of the revision 2026-07-28 that sends JSON as it is written. */
public record RawMcp(RestClient client) {

  static final String VERSION = "MCP-Protocol-Version";
  static final String META =
      """
      "_meta": {"io.modelcontextprotocol/protocolVersion": "2026-07-28",
                "io.modelcontextprotocol/clientCapabilities": {}}\
      """;

  /** Switches the endpoint on until the result is closed. */
  public static LiveSettings enable(String mode) {
    return TestServer.settings().set("restante.mcp", mode).apply();
  }

  static RawMcp admin() {
    return new RawMcp(RestClient.admin());
  }

  static String message(String method, String params) {
    return "{\"jsonrpc\": \"2.0\", \"id\": 7, \"method\": \"%s\", \"params\": {%s}}"
        .formatted(method, params);
  }

  /** Returns the client with the headers of a method. */
  RestClient headers(String method) {
    return client
        .with("Accept", "application/json, text/event-stream")
        .with(VERSION, "2026-07-28")
        .with("Mcp-Method", method);
  }

  public Reply request(String method) {
    return headers(method).post("/mcp", message(method, META));
  }

  public Reply send(String tool, String arguments) {
    String params = "\"name\": \"%s\", \"arguments\": %s, %s".formatted(tool, arguments, META);
    return headers("tools/call").with("Mcp-Name", tool).post("/mcp", message("tools/call", params));
  }

  /** Calls a tool, and returns its result or its problem document. */
  JsonNode call(String tool, String arguments) {
    return send(tool, arguments).expect(200).json().at("/result/structuredContent");
  }

  /**
   * Returns the arguments for a tool in a domain. Single quotes become double ones, and the values
   * replace the question marks.
   */
  public static String in(String domain, String fields, Object... values) {
    String text = fields;
    for (Object value : values) {
      text = text.replaceFirst("\\?", Matcher.quoteReplacement(value.toString()));
    }
    return ("{'domain': '" + domain + "', " + text + "}").replace('\'', '"');
  }
}
