package io.restante.test.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import io.restante.test.access.ApiDocument;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.route.ApiCalls;
import io.restante.test.route.QueueCalls;
import io.restante.test.route.Route;
import io.restante.test.route.WriteParameters;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares real requests and answers of every route with the OpenAPI document. */
class DocumentedAnswersIT {
  private static final SchemaRegistry SCHEMAS =
      SchemaRegistry.withDefaultDialect(
          SpecificationVersion.DRAFT_2020_12,
          schemas ->
              schemas.schemaRegistryConfig(
                  SchemaRegistryConfig.builder().formatAssertionsEnabled(true).build()));
  private static final ObjectMapper JSON = new ObjectMapper();

  private static JsonNode document;
  private static TestDomain domain;

  /** The document allows unknown fields, so that clients survive new ones. This test does not. */
  @BeforeAll
  static void readDocument() {
    domain = TestDomain.newDomain();
    document = ApiDocument.read();
    for (JsonNode schema : document.at("/components/schemas")) {
      if (schema.has("properties")) {
        ((ObjectNode) schema).put("additionalProperties", false);
      }
    }
  }

  @AfterAll
  static void deleteForwards() {
    QueueCalls.deleteForwards();
  }

  static Stream<Route> routes() {
    return ApiDocument.routes().stream();
  }

  @ParameterizedTest
  @MethodSource("routes")
  @Tag("slow")
  void requestAndAnswerMatchTheirSchemas(Route route) throws IOException {
    if (!route.isOfApi()) {
      assertDocumented(
          route,
          RestClient.at(TestServer.rootUri().resolve("/restante"))
              .send(
                  route.method(),
                  route.template().substring("/restante".length()),
                  route.method().equals("GET") ? null : Map.of()));
      return;
    }
    List<RestClient.Call> calls = new ArrayList<>();
    Map<String, String> parameters = WriteParameters.create(route, domain, domain.admin());

    Reply reply = ApiCalls.send(domain.admin().observedBy(calls::add), route, parameters);

    assertThat(reply.status()).as("%s", reply).isBetween(200, 204);
    assertDocumented(route, reply);
    assertDocumented(route, ApiCalls.send(RestClient.anonymous(), route, parameters).expect(401));
    RestClient.Call call = calls.get(0);
    JsonNode schema = operation(route).at("/requestBody/content/application~1json/schema");
    if (call.body() != null && !schema.isMissingNode()) {
      JsonNode body = JSON.readTree(call.body());
      assertThat(violations(schema, body)).isEmpty();
      assertRefusedWithoutRequiredFields(call, body, body, schema);
    }
  }

  @Test
  void everyRouteHasItsOwnId() {
    assertThat(document.path("paths").findValuesAsText("operationId"))
        .hasSameSizeAs(ApiDocument.routes())
        .doesNotHaveDuplicates()
        .allMatch(id -> id.matches("[a-z]+([A-Z][a-z]*)+"));
    assertThat(document.path("servers")).isNotEmpty();
    assertThat(document.toString()).doesNotContain("x-refusals");
  }

  /** If two records have the same name, the second one gets a number. Give it a name of its own. */
  @Test
  void everySchemaHasAStableNameAndDescribesItsFields() {
    for (Map.Entry<String, JsonNode> schema : document.at("/components/schemas").properties()) {
      assertThat(schema.getKey()).matches("[A-Za-z]+");
      assertThat(schema.getValue().path("properties").properties())
          .as("fields of %s, see descriptions.properties", schema.getKey())
          .allMatch(field -> field.getValue().has("description"));
    }
  }

  /** Generated methods take them by position. */
  @Test
  void parametersOfAPathAreInItsOrder() {
    for (Route route : ApiDocument.routes()) {
      List<Integer> places = new ArrayList<>();
      for (JsonNode parameter : operation(route).path("parameters")) {
        if (parameter.path("in").asText().equals("path")) {
          places.add(route.template().indexOf('{' + parameter.path("name").asText() + '}'));
        }
      }
      assertThat(places).as("%s", route).isSorted().doesNotContain(-1);
    }
  }

  @Test
  void parametersHaveTheirTypes() {
    JsonNode parameters =
        operation(new Route("GET", "/restante/v1/domains/{domain}/topics/{topic}/events"))
            .path("parameters");
    Map<String, String> schemas = new HashMap<>();
    parameters.forEach(
        each -> schemas.put(each.path("name").asText(), each.path("schema").toString()));

    assertThat(schemas.get("limit")).contains("\"integer\"", "\"minimum\":1", "\"maximum\":1000");
    assertThat(schemas.get("waitSeconds")).contains("\"integer\"", "\"maximum\":25");
    assertThat(schemas.get("from")).contains("date-time");
    assertThat(document.at("/components/schemas/SendRequest/properties").has("queue")).isFalse();
  }

  /** Sends the request again, each time without one required field. */
  private static void assertRefusedWithoutRequiredFields(
      RestClient.Call call, JsonNode body, JsonNode part, JsonNode reference) {
    JsonNode schema =
        reference.has("$ref")
            ? document.at(reference.get("$ref").asText().substring(1))
            : reference;
    if (part.isArray() && !part.isEmpty()) {
      assertRefusedWithoutRequiredFields(call, body, part.get(0), schema.path("items"));
    }
    if (part instanceof ObjectNode object) {
      RestClient client =
          call.headers().containsKey("If-Match")
              ? domain.admin().with("If-Match", call.headers().get("If-Match"))
              : domain.admin();
      for (JsonNode field : schema.path("required")) {
        JsonNode value = object.remove(field.asText());
        Reply reply = client.send(call.method(), call.path(), body);
        assertThat(reply.text()).as("without %s", field).contains("VALIDATION_FAILED");
        object.set(field.asText(), value);
      }
      for (Map.Entry<String, JsonNode> field : List.copyOf(object.properties())) {
        assertRefusedWithoutRequiredFields(
            call, body, field.getValue(), schema.path("properties").path(field.getKey()));
      }
    }
  }

  private static void assertDocumented(Route route, Reply reply) {
    JsonNode response = operation(route).path("responses").path(Integer.toString(reply.status()));
    assertThat(response.isObject()).as("status of %s", reply).isTrue();
    String type = reply.header("Content-Type").orElse("").replaceFirst(";.*", "");
    assertThat(response.path("content").has(type))
        .as("media type of %s", reply)
        .isEqualTo(!type.isEmpty());
    if (type.endsWith("json")) {
      assertThat(violations(response.path("content").path(type).path("schema"), reply.json()))
          .as("%s", reply)
          .isEmpty();
    }
  }

  private static List<?> violations(JsonNode schema, JsonNode value) {
    ObjectNode whole = schema.deepCopy();
    whole.set("components", document.path("components"));
    return SCHEMAS.getSchema(whole).validate(value);
  }

  private static JsonNode operation(Route route) {
    return document
        .path("paths")
        .path(route.template())
        .path(route.method().toLowerCase(Locale.ROOT));
  }
}
