package io.restante.test.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.modelcontextprotocol.client.transport.HttpClientStreamableHttpTransport;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.jackson2.JacksonMcpJsonMapper;
import io.modelcontextprotocol.json.schema.JsonSchemaValidator.ValidationResponse;
import io.modelcontextprotocol.modern.client.McpClient;
import io.modelcontextprotocol.modern.client.transport.HttpClientMcpTransport;
import io.modelcontextprotocol.modern.client.transport.McpHttpRequestCustomizer;
import io.modelcontextprotocol.spec.McpSchema;
import io.restante.test.harness.TestServer;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * A client of the official SDK. The SDK has one for the revision 2026-07-28, and another for the
 * revisions with a handshake.
 */
record SdkClient(
    Supplier<Object> lister, BiFunction<String, Map<String, Object>, Object> caller, Runnable end)
    implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final McpJsonMapper MAPPER = new JacksonMcpJsonMapper(new ObjectMapper());

  static SdkClient connect(String revision, String token) {
    return revision.startsWith("2026") ? modern(token) : withHandshake(revision, token);
  }

  private static SdkClient modern(String token) {
    var transport =
        HttpClientMcpTransport.builder(TestServer.baseUri() + "/mcp")
            .jsonMapper(MAPPER)
            .requestCustomizer(
                McpHttpRequestCustomizer.fromSync(
                    (request, headers, context) -> headers.set("Authorization", "Bearer " + token)))
            .build();
    var client = McpClient.sync(transport).jsonMapper(MAPPER).build();
    assertThat(client.discover().supportedVersions()).contains("2026-07-28");
    return new SdkClient(
        () -> client.listTools().list(),
        (tool, arguments) -> client.tool(tool).arguments(arguments).call(),
        () -> {});
  }

  private static SdkClient withHandshake(String revision, String token) {
    var transport =
        HttpClientStreamableHttpTransport.builder(TestServer.rootUri().toString())
            .endpoint("/restante/v1/mcp")
            .jsonMapper(MAPPER)
            .supportedProtocolVersions(List.of(revision))
            .requestBuilder(HttpRequest.newBuilder().header("Authorization", "Bearer " + token))
            .build();
    // The SDK's own validator needs a newer library than the other tests. It checks only output
    // schemas, which the tools do not have.
    var client =
        io.modelcontextprotocol.client.McpClient.sync(transport)
            .jsonSchemaValidator((schema, value) -> ValidationResponse.asInvalid("Not expected."))
            .build();
    assertThat(client.initialize().protocolVersion()).isEqualTo(revision);
    assertThat(client.ping()).isNotNull();
    return new SdkClient(
        client::listTools,
        (tool, arguments) ->
            client.callTool(McpSchema.CallToolRequest.builder(tool).arguments(arguments).build()),
        client::close);
  }

  JsonNode tools() {
    return JSON.valueToTree(lister.get()).path("tools");
  }

  /** Calls a tool, and requires that it succeeds. */
  JsonNode call(String tool, String arguments) {
    return result(tool, arguments, false);
  }

  /** Calls a tool, and returns the problem document of its refusal. */
  JsonNode refusal(String tool, String arguments) {
    return result(tool, arguments, true);
  }

  private JsonNode result(String tool, String arguments, boolean refused) {
    try {
      Object returned =
          caller.apply(
              tool, JSON.readValue(arguments, new TypeReference<Map<String, Object>>() {}));
      JsonNode result = JSON.readTree(JSON.writeValueAsString(returned));
      assertThat(result.path("isError").asBoolean()).as("%s", result).isEqualTo(refused);
      JsonNode content = result.path("structuredContent");
      assertThat(JSON.readTree(result.at("/content/0/text").asText())).isEqualTo(content);
      return content;
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    end.run();
  }
}
