package io.restante.web.mcp;

import io.restante.error.ErrorCode;
import io.restante.web.connection.LongLists;
import io.restante.web.error.Problem;
import io.restante.web.error.ProblemMapper;
import io.restante.web.json.QuotedJson;
import io.restante.web.json.UnreadJson;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * The response of a route, as the result of a tool.
 *
 * @param value the JSON of the response or of a refusal, or a long list that is not read yet
 */
record ToolResult(int status, Object value) {

  private static final int FIRST_PROBLEM = 400;

  /** Converts the value that the method of a route returns. */
  static ToolResult of(Object returned) {
    if (LongLists.isUnread(returned)) {
      return new ToolResult(200, returned);
    }
    if (!(returned instanceof Response response)) {
      return new ToolResult(200, UnreadJson.of(returned));
    }
    return new ToolResult(
        response.getStatus(),
        response.getEntity() instanceof byte[] json
            ? new UnreadJson(new String(json, StandardCharsets.UTF_8))
            : UnreadJson.of(response.getEntity()));
  }

  static ToolResult refused(Throwable failure, String requestId) {
    Problem problem = Problem.of(ProblemMapper.refusal(failure, requestId), requestId);
    return new ToolResult(problem.status(), UnreadJson.of(problem));
  }

  UnreadJson body() {
    return value instanceof UnreadJson json ? json : UnreadJson.of(value);
  }

  boolean isRefusal() {
    return status >= FIRST_PROBLEM;
  }

  boolean isAbsent() {
    return status == ErrorCode.NOT_FOUND.status();
  }

  /** Returns an object with the body in one field, which is null if the route found nothing. */
  ToolResult inField(String name) {
    return isRefusal() && !isAbsent()
        ? this
        : of(Map.of(name, isAbsent() ? UnreadJson.NULL : value));
  }

  /** Returns the result of {@code tools/call}. Some clients show a model only the text. */
  Map<String, Object> document() {
    Object text = value instanceof UnreadJson json ? json.text() : new QuotedJson(value);
    return Map.of(
        "content", List.of(Map.of("type", "text", "text", text)),
        "structuredContent", value,
        "isError", isRefusal());
  }
}
