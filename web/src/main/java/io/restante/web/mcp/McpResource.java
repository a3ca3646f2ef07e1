package io.restante.web.mcp;

import io.restante.access.ratelimit.RateLimit;
import io.restante.access.ratelimit.RequestRateLimiter;
import io.restante.web.json.UnreadJson;
import io.restante.web.request.BodyLimit;
import io.restante.web.request.Limited;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** The endpoint of MCP. JSON-RPC is no REST route, so the OpenAPI document does not have it. */
@Path(McpResource.PATH)
@ApplicationScoped
public class McpResource {

  static final String PATH = "/v1/mcp";

  private static final int LIMIT = 8 << 20;

  @Inject private McpMethods methods;
  @Inject private RequestRateLimiter limits;

  /** Answers one message. A call of a tool counts for the limit of its route, others as reads. */
  @POST
  @BodyLimit(value = LIMIT, large = BodyLimit.Large.IN_A_TOOL_CALL)
  @Limited(value = RateLimit.READ, countsItself = true)
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(hidden = true)
  public CompletionStage<Response> post(InputStream body) {
    HttpExchange http = HttpExchange.current();
    RpcRequest request = null;
    try {
      request = RpcRequest.read(body);
      return answer(request, Revision.of(request, http.headers()), http);
    } catch (RpcError error) {
      countAsRead(http);
      UnreadJson id = request == null ? null : request.id();
      return CompletableFuture.completedStage(
          respond(error.status(), new RpcResponse("2.0", id, null, error.document())));
    }
  }

  private CompletionStage<Response> answer(
      RpcRequest request, Revision revision, HttpExchange http) {
    UnreadJson id = request.id();
    if (id == null) {
      countAsRead(http);
      return CompletableFuture.completedStage(Response.accepted().build());
    }
    CompletionStage<Map<String, Object>> result = methods.run(request, revision, http);
    if (!request.callsTool()) {
      countAsRead(http);
    }
    return result.thenApply(fields -> respond(200, new RpcResponse("2.0", id, fields, null)));
  }

  private void countAsRead(HttpExchange http) {
    limits.take(RateLimit.READ, http.facts().caller().principalId());
  }

  private static Response respond(int status, RpcResponse response) {
    return Response.status(status).type(MediaType.APPLICATION_JSON).entity(response).build();
  }

  private record RpcResponse(String jsonrpc, UnreadJson id, Object result, Object error) {}
}
