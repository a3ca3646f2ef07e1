package io.restante.test.mcp;

import static io.restante.test.mcp.RawMcp.META;
import static io.restante.test.mcp.RawMcp.VERSION;
import static io.restante.test.mcp.RawMcp.message;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.request.Refusals;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class McpProtocolIT {

  private static LiveSettings settings;

  private final RawMcp mcp = RawMcp.admin();
  private final RestClient older = RestClient.admin().with(VERSION, "2025-11-25");

  @BeforeAll
  static void enable() {
    settings = RawMcp.enable("read");
  }

  @AfterAll
  static void disable() {
    settings.close();
  }

  @Test
  void discoveryAndTheListOfToolsCanBeCached() {
    for (String method : List.of("server/discover", "tools/list")) {
      JsonNode response = mcp.request(method).expect(200).json();

      assertThat(response.path("id").asInt()).isEqualTo(7);
      assertThat(response.at("/result/resultType").asText()).isEqualTo("complete");
      assertThat(response.at("/result/ttlMs").asLong()).isPositive();
      assertThat(response.at("/result/cacheScope").asText()).isEqualTo("private");
    }
  }

  @Test
  void modeReadOffersOnlyToolsThatChangeNothing() {
    JsonNode tools = mcp.request("tools/list").json().at("/result/tools");

    assertThat(tools).hasSize(7).allMatch(tool -> tool.at("/annotations/readOnlyHint").asBoolean());
    requireError(mcp.send("commit", "{}"), 400, -32602, "no such tool");
    assertThat(mcp.call("whoami", "{}")).isEqualTo(RestClient.admin().get("/whoami").json());
  }

  @Test
  void handshakeNeedsNoSession() {
    Reply known = initialize("2025-06-18");
    Reply notified =
        older.post("/mcp", "{\"jsonrpc\": \"2.0\", \"method\": \"notifications/initialized\"}");

    assertThat(known.json().at("/result/protocolVersion").asText()).isEqualTo("2025-06-18");
    assertThat(known.header("Mcp-Session-Id")).isEmpty();
    assertThat(initialize("2024-11-05").json().at("/result/protocolVersion").asText())
        .isEqualTo("2025-11-25");
    assertThat(notified.expect(202).text()).isEmpty();
    assertThat(older.post("/mcp", message("ping", "")).json().path("result")).hasToString("{}");
  }

  @Test
  void headersMustMatchTheBody() {
    RestClient lister = mcp.headers("tools/list");
    RestClient caller = mcp.headers("tools/call");
    String list = message("tools/list", META);
    String call = message("tools/call", "\"name\": \"whoami\", " + META);

    requireError(lister.without(VERSION).post("/mcp", list), 400, -32020, VERSION);
    requireError(lister.with(VERSION, "2025-11-25").post("/mcp", list), 400, -32020, VERSION);
    requireError(lister.without("Mcp-Method").post("/mcp", list), 400, -32020, "Mcp-Method");
    requireError(caller.post("/mcp", list), 400, -32020, "Mcp-Method");
    requireError(caller.post("/mcp", call), 400, -32020, "Mcp-Name");
    requireError(caller.with("Mcp-Name", "commit").post("/mcp", call), 400, -32020, "Mcp-Name");
    requireError(lister.post("/mcp", message("tools/list", "")), 400, -32602, "_meta");
    caller.with("Mcp-Name", "=?base64?d2hvYW1p?=").post("/mcp", call).expect(200);
  }

  @Test
  void unknownRevisionGetsTheSupportedOnes() {
    Reply refused =
        mcp.headers("tools/list")
            .with(VERSION, "2031-01-01")
            .post("/mcp", message("tools/list", META.replace("2026-07-28", "2031-01-01")));

    requireError(refused, 400, -32022, "not supported");
    assertThat(refused.json().at("/error/data/requested").asText()).isEqualTo("2031-01-01");
    assertThat(refused.json().at("/error/data/supported"))
        .map(JsonNode::asText)
        .containsExactly("2026-07-28", "2025-11-25", "2025-06-18");
  }

  @Test
  void malformedMessagesGetTheirCauseWithoutTheirContent() {
    String ping = message("ping", "");
    Reply broken = older.post("/mcp", message("ping", "\"arguments\": {\"secret\": secret}"));

    requireError(broken, 400, -32700, "not well-formed JSON");
    assertThat(broken.text()).doesNotContain("secret");
    requireError(older.post("/mcp", ""), 400, -32700, "empty");
    requireError(older.post("/mcp", "[" + ping + "]"), 400, -32600, "Batches");
    requireError(older.post("/mcp", "null"), 400, -32600, "one object");
    requireError(older.post("/mcp", ping.replace("2.0", "1.0")), 400, -32600, "jsonrpc");
    requireError(older.post("/mcp", ping.replace("7", "null")), 400, -32600, "id");
    requireError(older.post("/mcp", ping.replace("{}", "[]")), 400, -32600, "params");
    requireError(older.post("/mcp", message("prompts/list", "")), 200, -32601, "no such method");
    requireError(mcp.request("ping"), 404, -32601, "no such method");
    requireError(mcp.send("whoami", "[]"), 400, -32602, "arguments");
  }

  @Test
  void onlyPostWithATokenIsServed() {
    Refusals.require(older.get("/mcp"), 405, "NOT_ALLOWED");
    Refusals.require(older.delete("/mcp"), 405, "NOT_ALLOWED");
    Reply anonymous = new RawMcp(RestClient.anonymous()).request("tools/list").expect(401);

    assertThat(anonymous.header("WWW-Authenticate")).hasValue("Bearer");
    RestClient.anonymous().get("/mcp/oauth-protected-resource").expect(404);
  }

  private static Reply initialize(String revision) {
    return RestClient.admin()
        .post("/mcp", message("initialize", "\"protocolVersion\": \"" + revision + "\""))
        .expect(200);
  }

  private static void requireError(Reply reply, int status, int code, String cause) {
    JsonNode error = reply.expect(status).json().path("error");
    assertThat(error.path("code").asInt()).as("%s", reply).isEqualTo(code);
    assertThat(error.path("message").asText()).contains(cause);
  }
}
