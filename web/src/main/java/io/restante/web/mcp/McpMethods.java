package io.restante.web.mcp;

import io.restante.node.ThisNode;
import io.restante.web.json.UnreadJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The methods of the protocol. */
@ApplicationScoped
class McpMethods {

  /** A client sees a change of the mode after this time. */
  private static final long CACHE_MILLIS = 60_000;

  private static final Map<String, Object> CAPABILITIES = Map.of("tools", Map.of());
  private static final String INSTRUCTIONS =
      "Restante stores messages in queues, events in topics, and records in collections. Each"
          + " resource is in a domain. Begin with whoami: its grants name your domains and"
          + " resources. A refusal is a problem document, whose detail says what to do. "
          + Tool.WARNING;

  @Inject private Toolbox tools;
  @Inject private ThisNode node;

  /**
   * Returns the result of a request.
   *
   * @throws RpcError if the revision has no such method, or there is no such tool
   */
  CompletionStage<Map<String, Object>> run(
      RpcRequest request, Revision revision, HttpExchange http) {
    CompletionStage<Map<String, Object>> result =
        request.callsTool()
            ? call(request, revision, http)
            : CompletableFuture.completedStage(
                revision.hasHandshake()
                    ? withHandshake(request.method(), revision)
                    : withoutHandshake(request.method()));
    return revision.hasHandshake() ? result : result.thenApply(this::complete);
  }

  private Map<String, Object> withHandshake(String method, Revision revision) {
    return switch (method) {
      case "initialize" ->
          Map.of(
              "protocolVersion",
              revision.date(),
              "capabilities",
              CAPABILITIES,
              "serverInfo",
              server(),
              "instructions",
              INSTRUCTIONS);
      case "ping" -> Map.of();
      case "tools/list" -> Map.of("tools", tools.definitions());
      // In these revisions, a 404 would mean that a session has ended.
      default -> throw noMethod(200, "initialize, ping");
    };
  }

  private Map<String, Object> withoutHandshake(String method) {
    Map<String, Object> result =
        new TreeMap<>(Map.of("ttlMs", CACHE_MILLIS, "cacheScope", "private"));
    switch (method) {
      case "server/discover" -> {
        result.put("supportedVersions", Revision.dates());
        result.put("capabilities", CAPABILITIES);
        result.put("instructions", INSTRUCTIONS);
      }
      case "tools/list" -> result.put("tools", tools.definitions());
      default -> throw noMethod(404, "server/discover");
    }
    return result;
  }

  private CompletionStage<Map<String, Object>> call(
      RpcRequest request, Revision revision, HttpExchange http) {
    Tool tool =
        tools
            .find(request.text("name"))
            .orElseThrow(
                () -> invalid(revision, "There is no such tool. The tools are " + tools.names()));
    UnreadJson arguments = request.params().getOrDefault("arguments", new UnreadJson("{}"));
    if (!arguments.isObject()) {
      throw invalid(revision, "arguments must be an object");
    }
    return tools.call(tool, arguments, http).thenApply(ToolResult::document);
  }

  private Map<String, Object> complete(Map<String, Object> fields) {
    Map<String, Object> result = new TreeMap<>(fields);
    result.put("resultType", "complete");
    result.put("_meta", Map.of("io.modelcontextprotocol/serverInfo", server()));
    return result;
  }

  private Map<String, String> server() {
    return Map.of("name", "restante", "version", node.version());
  }

  private static RpcError noMethod(int status, String others) {
    String message =
        "There is no such method. This revision has " + others + ", tools/list and tools/call.";
    return new RpcError(status, new RpcError.Document(RpcError.METHOD_NOT_FOUND, message, null));
  }

  /** Clients with a handshake take an HTTP error for a failure of the connection. */
  private static RpcError invalid(Revision revision, String message) {
    return new RpcError(
        revision.hasHandshake() ? 200 : 400,
        new RpcError.Document(RpcError.INVALID_PARAMS, message + ".", null));
  }
}
