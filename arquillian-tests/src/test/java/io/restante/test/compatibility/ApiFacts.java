package io.restante.test.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What an OpenAPI document offers and requires, as lines that begin with the route. The lines name
 * fields and no schemas, so a schema may be renamed.
 */
final class ApiFacts {
  private static final Pattern CODE = Pattern.compile("`([A-Z_]+)`");
  private static final List<String> LIMITS =
      List.of("minimum", "maximum", "minLength", "maxLength", "minItems", "maxItems", "pattern");

  private final JsonNode document;
  private final Set<String> offers = new HashSet<>();

  /** The requirements of requests, each with the offer to which it applies. */
  private final Map<String, String> requirements = new HashMap<>();

  private ApiFacts(JsonNode document) {
    this.document = document;
    for (Map.Entry<String, JsonNode> path : document.path("paths").properties()) {
      for (Map.Entry<String, JsonNode> operation : path.getValue().properties()) {
        readRoute(
            operation.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey(),
            operation.getValue());
      }
    }
  }

  /**
   * Returns each change that can break a program that was written against the released document.
   */
  static List<String> breaks(JsonNode released, JsonNode present) {
    ApiFacts then = new ApiFacts(released);
    ApiFacts now = new ApiFacts(present);
    return Stream.concat(
            then.offers.stream()
                .filter(offer -> !now.offers.contains(offer))
                .map(offer -> "gone: " + offer),
            now.requirements.entrySet().stream()
                .filter(added -> !then.requirements.containsKey(added.getKey()))
                .filter(added -> then.offers.contains(added.getValue()))
                .map(added -> "new: " + added.getKey()))
        .sorted()
        .toList();
  }

  private void readRoute(String route, JsonNode operation) {
    offers.add(route);
    for (JsonNode reference : operation.path("parameters")) {
      JsonNode parameter = resolve(reference);
      String place =
          route + " " + parameter.path("in").asText() + " " + parameter.path("name").asText();
      readSchema(place, parameter.path("schema"), true, Set.of());
      requireIf(parameter.path("required").asBoolean(), place, route);
    }
    JsonNode body = resolve(operation.path("requestBody"));
    readContent(route + " request", body, true);
    requireIf(body.path("required").asBoolean(), route + " request", route);
    for (Map.Entry<String, JsonNode> status : operation.path("responses").properties()) {
      String place = route + " " + status.getKey();
      JsonNode response = resolve(status.getValue());
      offers.add(place);
      readContent(place, response, false);
      response
          .path("headers")
          .fieldNames()
          .forEachRemaining(name -> offers.add(place + " header " + name));
      if (!status.getKey().startsWith("2")) {
        CODE.matcher(response.path("description").asText())
            .results()
            .forEach(code -> offers.add(place + " error " + code.group(1)));
      }
    }
  }

  private void readContent(String place, JsonNode message, boolean isRequest) {
    for (Map.Entry<String, JsonNode> content : message.path("content").properties()) {
      readSchema(
          place + " " + content.getKey() + " $",
          content.getValue().path("schema"),
          isRequest,
          Set.of());
    }
  }

  /**
   * @param outer the references that lead here. They end the recursion of a schema in itself
   */
  private void readSchema(String place, JsonNode reference, boolean isRequest, Set<String> outer) {
    offers.add(place);
    Set<String> path = new HashSet<>(outer);
    if (reference.has("$ref") && !path.add(reference.get("$ref").asText())) {
      return;
    }
    JsonNode schema = resolve(reference);
    JsonNode type = schema.path("type");
    (type.isTextual() ? List.of(type) : type)
        .forEach(
            name ->
                offers.add(
                    (place + " is " + name.asText() + " " + schema.path("format").asText())
                        .strip()));
    schema.path("enum").forEach(value -> offers.add(place + " = " + value.asText()));
    schema
        .path("properties")
        .properties()
        .forEach(
            field -> readSchema(place + "." + field.getKey(), field.getValue(), isRequest, path));
    for (String part : List.of("items", "additionalProperties")) {
      if (schema.path(part).isObject()) {
        readSchema(place + "[]", schema.get(part), isRequest, path);
      }
    }
    for (String variants : List.of("allOf", "anyOf", "oneOf")) {
      schema.path(variants).forEach(variant -> readSchema(place, variant, isRequest, path));
    }
    if (isRequest) {
      schema
          .path("required")
          .forEach(field -> requireIf(true, place + "." + field.asText(), place));
      LIMITS.stream()
          .filter(schema::has)
          .forEach(
              limit -> requirements.put(place + " has " + limit + " " + schema.get(limit), place));
    }
  }

  private void requireIf(boolean isRequired, String place, String parent) {
    if (isRequired) {
      requirements.put(place + " is required", parent);
    }
  }

  private JsonNode resolve(JsonNode node) {
    return node.has("$ref") ? document.at(node.get("$ref").asText().substring(1)) : node;
  }
}
