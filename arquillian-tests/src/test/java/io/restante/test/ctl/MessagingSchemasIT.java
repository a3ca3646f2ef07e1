package io.restante.test.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.server.Distribution;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/** Fails if an update of WildFly brings a name that {@code known-names.txt} of the check lacks. */
@Tag("slow")
class MessagingSchemasIT {
  @TempDir Path directory;

  @Test
  void checkKnowsEachElementAndAttributeOfEachSchema() throws Exception {
    try (FileSystem jar = FileSystems.newFileSystem(subsystemJar());
        Stream<Path> files = Files.list(jar.getPath("schema"))) {
      List<Path> schemas = files.filter(file -> file.toString().contains("activemq_")).toList();
      assertThat(schemas).hasSizeGreaterThanOrEqualTo(18);
      for (Path schema : schemas) {
        assertKnown(schema);
      }
    }
  }

  private void assertKnown(Path file) throws Exception {
    Document schema =
        DocumentBuilderFactory.newDefaultNSInstance()
            .newDocumentBuilder()
            .parse(new ByteArrayInputStream(Files.readAllBytes(file)));
    Element server = schema.createElementNS("urn:jboss:domain:20.0", "server");
    declared(schema, "element", "subsystem").forEach(subsystem -> expand(subsystem, server));
    Path sample = directory.resolve("server.xml");
    TransformerFactory.newDefaultInstance()
        .newTransformer()
        .transform(new DOMSource(server), new StreamResult(sample.toFile()));

    assertThat(sample).content().contains("pre-acknowledge", "max-delivery-attempts");
    assertThat(Ctl.in(directory).run("from-artemis server.xml").expect(1).out())
        .as(file.toString())
        .contains("PROBLEM divert")
        .doesNotContain("the unknown");
  }

  /** Adds all elements and attributes that a part of a schema allows. */
  private static void expand(Element part, Element parent) {
    Document schema = part.getOwnerDocument();
    String kind = part.getLocalName();
    if (kind.equals("attribute")) {
      parent.setAttribute(part.getAttribute("name"), "1");
      return;
    }
    String namespace = schema.getDocumentElement().getAttribute("targetNamespace");
    Element target =
        kind.equals("element")
            ? (Element)
                parent.appendChild(schema.createElementNS(namespace, part.getAttribute("name")))
            : parent;
    declared(schema, "complexType", part.getAttribute("type") + part.getAttribute("base"))
        .forEach(type -> expand(type, target));
    declared(schema, kind, part.getAttribute("ref")).forEach(group -> expand(group, target));
    children(part).forEach(child -> expand(child, target));
  }

  private static Stream<Element> declared(Document schema, String kind, String name) {
    return children(schema.getDocumentElement())
        .filter(part -> part.getLocalName().equals(kind))
        .filter(part -> !name.isEmpty() && part.getAttribute("name").equals(name));
  }

  private static Stream<Element> children(Element parent) {
    return IntStream.range(0, parent.getChildNodes().getLength())
        .mapToObj(parent.getChildNodes()::item)
        .filter(Element.class::isInstance)
        .map(Element.class::cast);
  }

  private static Path subsystemJar() throws IOException {
    Path modules = Distribution.current().directory().resolve("wildfly/modules/system/layers/base");
    try (Stream<Path> files =
        Files.list(modules.resolve("org/wildfly/extension/messaging-activemq/main"))) {
      return files
          .filter(file -> file.getFileName().toString().startsWith("wildfly-messaging"))
          .findFirst()
          .orElseThrow();
    }
  }
}
