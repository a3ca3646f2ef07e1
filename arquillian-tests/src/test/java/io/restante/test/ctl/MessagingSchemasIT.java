package io.restante.test.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.Management;
import io.restante.test.harness.TestServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.jboss.dmr.ModelNode;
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
    List<Path> schemas;
    try (Stream<Path> files = Files.list(home().resolve("docs/schema"))) {
      schemas = files.filter(file -> file.toString().contains("messaging-activemq_")).toList();
    }
    assertThat(schemas).hasSizeGreaterThanOrEqualTo(18);

    for (Path file : schemas) {
      Document schema =
          DocumentBuilderFactory.newDefaultNSInstance().newDocumentBuilder().parse(file.toFile());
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
  }

  @Test
  void stockDomainHasNoProblemAndFewNotes() throws Exception {
    Files.copy(home().resolve("domain/configuration/domain.xml"), directory.resolve("domain.xml"));

    assertThat(Ctl.in(directory).ok("from-artemis domain.xml --profile full").lines())
        .filteredOn(line -> line.startsWith("NOTE"))
        .hasSize(5);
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

  private static Path home() {
    ModelNode read = Management.operation("read-attribute", "core-service", "server-environment");
    read.get("name").set("home-dir");
    return Path.of(TestServer.management().execute(read).asString());
  }
}
