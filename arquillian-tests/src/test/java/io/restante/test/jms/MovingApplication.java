package io.restante.test.jms;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Management;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.jms.moved.DescribingBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/**
 * An application with its destinations in Artemis. Its queue has the name of the application, and
 * also gets the dead letters of its topic.
 */
final class MovingApplication implements AutoCloseable {
  private static final String STOPPED_ON_RESTANTE =
      """
      <jboss:ejb-jar xmlns:jboss="urn:jboss:jakartaee:1.0" xmlns="https://jakarta.ee/xml/ns/jakartaee"
                     xmlns:r="urn:resource-adapter-binding:2.0" xmlns:d="urn:delivery-active:2.0" version="4.0">
        <assembly-descriptor>
          <r:resource-adapter-binding>
            <ejb-name>*</ejb-name><r:resource-adapter-name>restante</r:resource-adapter-name>
          </r:resource-adapter-binding>
          <d:delivery><ejb-name>Bean</ejb-name><d:active>false</d:active></d:delivery>
        </assembly-descriptor>
      </jboss:ejb-jar>
      """;

  private final OwnServer own;
  private final String name = TestDomain.unique("moving");
  private final List<ModelNode> removals = new ArrayList<>();

  MovingApplication(OwnServer own) {
    this.own = own;
  }

  /** Deploys the application. Its bean receives from Restante, after {@link #startBean}. */
  void deploy() {
    for (String ending : List.of("", "-replies", "-expired")) {
      add("jms-queue", name + ending, Map.of());
    }
    add(
        "address-setting",
        "jms.queue." + name,
        Map.of(
            "max-size-bytes", "4000000",
            "page-size-bytes", "1000000",
            "expiry-address", "jms.queue." + name + "-expired"));
    add(
        "address-setting",
        "jms.topic." + name + "-topic",
        Map.of("max-delivery-attempts", "1", "dead-letter-address", "jms.queue." + name));
    add("jms-topic", name + "-topic", Map.of());
    add("connection-factory", name + "-compressing", Map.of("compress-large-messages", "true"));
    String descriptor =
        """
        <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
          <enterprise-beans>%s</enterprise-beans>
        </ejb-jar>
        """
            .formatted(
                Application.descriptorOf(
                    "Bean", DescribingBean.class, Map.of("destination", name, "maxSession", "1")));
    try (Management management = own.management(0)) {
      management.deploy(
          ShrinkWrap.create(WebArchive.class, name + ".war")
              .addPackage(DescribingBean.class.getPackage())
              .addAsWebInfResource(new StringAsset(descriptor), "ejb-jar.xml")
              .addAsWebInfResource(new StringAsset(STOPPED_ON_RESTANTE), "jboss-ejb3.xml"));
    }
    removals.add(0, Management.operation("remove", "deployment", name + ".war"));
  }

  void startBean() {
    execute(
        Management.operation(
            "start-delivery",
            "deployment",
            name + ".war",
            "subsystem",
            "ejb3",
            "message-driven-bean",
            "Bean"));
  }

  String name() {
    return name;
  }

  /** Calls the servlet, and returns its descriptions of messages. */
  List<String> call(String path) {
    return RestClient.at(own.rootUri(0).resolve("/" + name))
        .get(path)
        .expect(200)
        .text()
        .lines()
        .toList();
  }

  /** Returns the number of messages in the queue of Artemis whose name has an ending. */
  long inArtemis(String ending) {
    return read("jms-queue", name + ending, "message-count");
  }

  long pages() {
    return read("core-address", "jms.queue." + name, "number-of-pages");
  }

  @Override
  public void close() {
    removals.forEach(this::execute);
  }

  private long read(String type, String resource, String attribute) {
    ModelNode read = Management.onArtemis("read-attribute", type, resource);
    read.get("name").set(attribute);
    return execute(read).asLong();
  }

  private void add(String type, String resource, Map<String, String> attributes) {
    ModelNode add = Management.onArtemis("add", type, resource);
    attributes.forEach((attribute, value) -> add.get(attribute).set(value));
    if (!type.equals("address-setting")) {
      add.get("entries").add("java:/" + resource);
    }
    if (type.equals("connection-factory")) {
      add.get("connectors").add("in-vm");
    }
    execute(add);
    removals.add(0, Management.onArtemis("remove", type, resource));
  }

  private ModelNode execute(ModelNode operation) {
    try (Management management = own.management(0)) {
      return management.execute(operation);
    }
  }
}
