package io.restante.test.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.RestClient;
import io.restante.test.route.Route;
import io.restante.test.route.ScheduleCalls;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;

/**
 * A generator of requests. They follow the OpenAPI document, except for some malformed or unusual
 * values. The same seed gives the same requests. Their texts contain {@link #MARK}, which must not
 * appear in the log.
 */
final class HostileRequests {

  static final String MARK = "fuzzed.secret";

  /** A placeholder in JSON text for malformed UTF-8. */
  private static final String MALFORMED = "\ue000";

  private static final List<byte[]> MALFORMED_UTF8 =
      List.of(hex("c080"), hex("eda080"), hex("f0808080"), hex("ff"), hex("00"), hex("efbbbf"));

  private static final List<String> SEGMENTS =
      List.of(
          "%00",
          "%FF",
          "%C0%AF",
          "%ED%A0%80",
          "%F0%9F%93%A6",
          "%2F",
          "%25",
          "%0D%0A",
          "%20",
          "*",
          "0",
          "-1",
          "99999999999999999999",
          ";a=b",
          "a;b=c",
          "...",
          MARK,
          MARK + "%20",
          "a".repeat(129),
          "a".repeat(4_000));

  private static final List<String> HEADERS =
      List.of(
          "",
          " ",
          "garbage",
          "a/b/c",
          "*/*;q=x",
          "\"",
          "\"1",
          "W/\"1\"",
          "99999999999999999999",
          "\u00e9",
          "=;,=",
          MARK,
          "a".repeat(256),
          "a".repeat(4_000));

  private static final List<String> VALUES =
      List.of(
          "null",
          "true",
          "0",
          "-1",
          "1.5",
          "1e400",
          "2147483648",
          "9223372036854775808",
          "9".repeat(1_200),
          "\"\"",
          "\" \"",
          "\"*\"",
          "\"1\"",
          "\"\\u0000\"",
          "\"\\ud800\"",
          "\"\\udc00\\ud800\"",
          "\"\\ud83d\\udce6\"",
          "\"" + MALFORMED + "\"",
          "\"" + MARK + "\"",
          "\"" + MARK + "/\"",
          "\"" + "a".repeat(129) + "\"",
          "\"" + "a".repeat(66_000) + "\"",
          "\"0000-01-01T00:00:00Z\"",
          "\"9999-12-31T23:59:59.999999999Z\"",
          "[]",
          "{}",
          "[null]",
          "{\"" + MARK + "\":{}}",
          "{\"a\":1,\"a\":2}",
          "[".repeat(15) + "]".repeat(15),
          "[".repeat(5_000),
          MARK,
          "-");

  private final Random random;
  private final JsonNode document;
  private final Map<String, String> parameters;

  HostileRequests(long seed, JsonNode document, Map<String, String> parameters) {
    this.random = new Random(seed);
    this.document = document;
    this.parameters = parameters;
  }

  /** A request as it is sent. */
  record Request(String method, String path, Map<String, String> headers, byte[] body) {

    RestClient caller(RestClient anonymous) {
      RestClient caller = anonymous;
      for (Map.Entry<String, String> header : headers.entrySet()) {
        caller = caller.with(header.getKey(), header.getValue());
      }
      return caller;
    }

    @Override
    public String toString() {
      String text = body == null ? "" : new String(body, StandardCharsets.ISO_8859_1);
      return method + " " + cut(path) + " " + cut(headers.toString()) + " " + cut(text);
    }

    private static String cut(String text) {
      return text.length() <= 300 ? text : text.substring(0, 300) + "…";
    }
  }

  /** Returns a request for the route with the token. */
  Request next(Route route, String token) {
    JsonNode operation =
        document.path("paths").path(route.template()).path(route.method().toLowerCase(Locale.ROOT));
    JsonNode schema =
        operation.path("requestBody").path("content").path("application/json").path("schema");
    return new Request(
        route.method(),
        path(route) + query(operation),
        headers(route, token),
        schema.isMissingNode() && !isOneOf(20) ? null : body(schema));
  }

  private String path(Route route) {
    Map<String, String> values = new LinkedHashMap<>(parameters);
    values.replaceAll((name, value) -> isOneOf(12) ? any(SEGMENTS) : value);
    return Route.fill(route.template(), values).replaceAll("\\{\\w+}", "none");
  }

  private String query(JsonNode operation) {
    List<String> pairs = new ArrayList<>();
    for (JsonNode parameter : operation.path("parameters")) {
      if (parameter.path("in").asText().equals("query") && isOneOf(3)) {
        pairs.add(parameter.path("name").asText() + "=" + any(SEGMENTS));
      }
    }
    if (isOneOf(20)) {
      pairs.add(any(SEGMENTS) + "=" + any(SEGMENTS));
    }
    return pairs.isEmpty() ? "" : "?" + String.join("&", pairs);
  }

  private Map<String, String> headers(Route route, String token) {
    Map<String, String> headers = new LinkedHashMap<>();
    if (route.template().matches(".*/(grants|records|sagas|schedules)\\b.*")) {
      headers.put("If-Match", "\"1\"");
    }
    if (!isOneOf(10)) {
      headers.put("Authorization", "Bearer " + token);
    }
    if (isOneOf(2)) {
      headers.put("Idempotency-Key", TestDomain.unique("key"));
    }
    for (String name :
        List.of(
            "Authorization",
            "Idempotency-Key",
            "If-Match",
            "Content-Type",
            "Accept",
            "Cookie",
            "Accept-Language",
            "Accept-Encoding",
            "Forwarded",
            "X-Forwarded-For",
            "Range")) {
      if (isOneOf(40)) {
        headers.put(name, any(HEADERS));
      }
    }
    return headers;
  }

  private byte[] body(JsonNode schema) {
    String json = value("", schema, 0);
    if (isOneOf(20)) {
      json = json.substring(0, random.nextInt(json.length()));
    }
    if (isOneOf(40)) {
      json += any(VALUES);
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    String[] parts = json.split(MALFORMED, -1);
    bytes.writeBytes(parts[0].getBytes(StandardCharsets.UTF_8));
    for (int i = 1; i < parts.length; i++) {
      bytes.writeBytes(any(MALFORMED_UTF8));
      bytes.writeBytes(parts[i].getBytes(StandardCharsets.UTF_8));
    }
    return bytes.toByteArray();
  }

  /** Returns a value of the schema. In one of eight cases, it is any other value. */
  private String value(String name, JsonNode declared, int depth) {
    if (isOneOf(8)) {
      return any(VALUES);
    }
    JsonNode schema = resolve(declared);
    if (schema.has("enum")) {
      JsonNode names = schema.path("enum");
      return names.path(random.nextInt(names.size())).toString();
    }
    String type =
        schema.path("type").isArray()
            ? schema.path("type").path(0).asText()
            : schema.path("type").asText();
    return switch (type) {
      case "object" -> object(schema, depth);
      case "array" -> "[" + value(name, schema.path("items"), depth + 1) + "]";
      case "integer", "number" -> name.equals("waitSeconds") ? "0" : "60";
      case "boolean" -> String.valueOf(random.nextBoolean());
      case "string" -> "\"" + text(name, schema) + "\"";
      default -> "{}";
    };
  }

  private String object(JsonNode schema, int depth) {
    List<String> members = new ArrayList<>();
    schema
        .path("properties")
        .properties()
        .forEach(
            member -> {
              if (!isOneOf(3) && depth < 4) {
                members.add(
                    "\""
                        + member.getKey()
                        + "\":"
                        + value(member.getKey(), member.getValue(), depth + 1));
              }
            });
    if (isOneOf(20)) {
      members.add(any(List.of("\"\\ud800\"", "\"" + MALFORMED + "\"", "\"" + MARK + "\"")) + ":1");
    }
    if (!members.isEmpty() && isOneOf(20)) {
      members.add(members.get(0));
    }
    return "{" + String.join(",", members) + "}";
  }

  private String text(String name, JsonNode schema) {
    if (schema.path("format").asText().equals("date-time")) {
      return ScheduleCalls.NEVER;
    }
    return name.equals("body") ? "AAAA" : parameters.getOrDefault(name, MARK);
  }

  private JsonNode resolve(JsonNode schema) {
    String reference = schema.path("$ref").asText();
    return reference.isEmpty() ? schema : document.at(reference.substring(1));
  }

  private boolean isOneOf(int number) {
    return random.nextInt(number) == 0;
  }

  private <T> T any(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  private static byte[] hex(String digits) {
    return HexFormat.of().parseHex(digits);
  }
}
