package io.restante.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A CycloneDX document. Maven writes it, but does not know the contents of the two servers. */
final class Sbom {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final ObjectNode document;

  private Sbom(ObjectNode document) {
    this.document = document;
  }

  static Sbom read(Path file) throws IOException {
    if (!Files.exists(file)) {
      throw new IOException(file + " is missing. Maven writes it only without --offline");
    }
    return new Sbom((ObjectNode) JSON.readTree(file.toFile()));
  }

  /** Adds the component, unless the document has it already. */
  void add(Component component) {
    ArrayNode components = document.withArray("components");
    if (components.findValuesAsText("purl").contains(component.purl())) {
      return;
    }
    ArrayNode licenses =
        components
            .addObject()
            .put("type", component.type())
            .put("bom-ref", component.purl())
            .put("group", component.group())
            .put("name", component.name())
            .put("version", component.version())
            .put("purl", component.purl())
            .putArray("licenses");
    component
        .licenses()
        .forEach(name -> licenses.addObject().putObject("license").put("name", name));
  }

  List<Component> components() {
    List<Component> components = new ArrayList<>();
    for (JsonNode node : document.path("components")) {
      components.add(
          new Component(
              node.path("type").asText(),
              node.path("group").asText(),
              node.path("name").asText(),
              node.path("version").asText(),
              node.path("purl").asText(),
              licenses(node)));
    }
    return components;
  }

  void write(Path file) throws IOException {
    JSON.writerWithDefaultPrettyPrinter().writeValue(file.toFile(), document);
  }

  private static List<String> licenses(JsonNode component) {
    List<String> names = new ArrayList<>();
    for (String field : List.of("id", "name", "expression")) {
      names.addAll(component.path("licenses").findValuesAsText(field));
    }
    return names;
  }
}
