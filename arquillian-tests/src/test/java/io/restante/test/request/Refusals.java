package io.restante.test.request;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.harness.Reply;
import io.restante.test.idempotency.Replays;
import java.util.ArrayList;
import java.util.List;

/** Assertions for refusals. Each refusal is a problem document of RFC 9457. */
public final class Refusals {

  private Refusals() {}

  /** Requires this refusal, with all fields of a problem document. Returns the answer. */
  public static Reply require(Reply reply, int status, String code) {
    assertThat(reply.status()).as(reply.toString()).isEqualTo(status);
    assertThat(reply.header("Content-Type"))
        .as(reply.toString())
        .hasValueSatisfying(type -> assertThat(type).startsWith("application/problem+json"));
    JsonNode problem = reply.json();
    List<String> fields = new ArrayList<>();
    problem.fieldNames().forEachRemaining(fields::add);
    assertThat(fields)
        .as(reply.toString())
        .contains("type", "title", "status", "detail", "code", "retryable", "requestId")
        .isSubsetOf(
            "type",
            "title",
            "status",
            "detail",
            "code",
            "retryable",
            "retryAfterSeconds",
            "requestId",
            "acks",
            "members");
    assertThat(problem.path("code").asText()).as(reply.toString()).isEqualTo(code);
    assertThat(problem.path("type").asText()).isEqualTo("urn:restante:problem:" + code);
    assertThat(problem.path("title").asText()).isNotBlank();
    assertThat(problem.path("detail").asText()).isNotBlank();
    assertThat(problem.path("status").intValue()).isEqualTo(status);
    assertThat(problem.path("retryable").isBoolean()).isTrue();
    requireRequestId(reply);
    assertThat(reply.header("Retry-After").orElse(""))
        .isEqualTo(problem.path("retryAfterSeconds").asText());
    return requireAsciiHeaders(reply);
  }

  /** A replayed refusal has the id of the first request, and its header has that of the retry. */
  private static void requireRequestId(Reply reply) {
    String inProblem = reply.json().path("requestId").asText();
    String inHeader = reply.header("X-Request-Id").orElse("");
    assertThat(List.of(inProblem, inHeader)).as(reply.toString()).noneMatch(String::isBlank);
    if (reply.header(Replays.REPLAYED).isPresent()) {
      assertThat(inProblem).as(reply.toString()).isNotEqualTo(inHeader);
    } else {
      assertThat(inProblem).as(reply.toString()).isEqualTo(inHeader);
    }
  }

  /** Requires a 400 whose detail begins with the name of the field. Returns the answer. */
  public static Reply requireInvalid(Reply reply, String field) {
    require(reply, 400, "VALIDATION_FAILED");
    assertThat(reply.text("detail")).startsWith(field + " ");
    return reply;
  }

  /** Requires that all headers are ASCII. Returns the answer. */
  public static Reply requireAsciiHeaders(Reply reply) {
    reply
        .headers()
        .map()
        .forEach(
            (name, values) ->
                assertThat(name + values).as("header of " + reply).matches("[\\x20-\\x7e]*"));
    return reply;
  }

  /** Returns the text of the problem document without the request id, which is always different. */
  public static String withoutRequestId(Reply reply) {
    return reply.text().replace(reply.text("requestId"), "");
  }
}
