package io.restante.test.jms;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Management;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.jms.portable.Announcer;
import io.restante.test.jms.scripted.ScriptedBean;
import io.restante.test.queue.RestQueue;
import java.io.File;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.awaitility.core.ConditionFactory;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.Asset;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/**
 * A deployment of {@link ScriptedBean} on one node. Unless a test says otherwise, its bean receives
 * from the queue with the name of the application.
 */
public final class Application implements AutoCloseable {
  /**
   * The persistence unit of an application, as the guide has it. With a dialect, it starts without
   * its database.
   */
  static final Asset PERSISTENCE =
      new StringAsset(
          """
          <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
            <persistence-unit name="shop">
              <jta-data-source>java:jboss/datasources/RestanteDS</jta-data-source>
              <properties>
                <property name="hibernate.default_catalog" value="shop"/>
                <property name="hibernate.dialect" value="org.hibernate.dialect.MariaDBDialect"/>
              </properties>
            </persistence-unit>
          </persistence>
          """);

  private final OwnServer own;
  private final int node;
  private final String name;
  private final StringBuilder beans = new StringBuilder();
  private int count;
  private String attribute = "Required";
  private boolean isBound;
  private boolean sendsAtStart;
  private boolean deployed;

  public Application(OwnServer own, int node, String name) {
    this.own = own;
    this.node = node;
    this.name = name;
  }

  static Application on(OwnServer own) {
    return new Application(own, 0, TestDomain.unique("app"));
  }

  /** Returns a wait that is long enough for a busy machine. */
  public static ConditionFactory patiently() {
    return await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(50))
        .atMost(Duration.ofMinutes(2));
  }

  /** Adds a bean with activation properties, such as {@code maxSession=1}. */
  public Application bean(String... properties) {
    Map<String, String> all = new LinkedHashMap<>(Map.of("destination", name));
    for (String property : properties) {
      all.put(property.split("=", 2)[0], property.split("=", 2)[1]);
    }
    beans.append(descriptorOf("Bean" + ++count, ScriptedBean.class, all));
    return this;
  }

  /** Returns the element of a bean in {@code ejb-jar.xml}. */
  static String descriptorOf(String name, Class<?> type, Map<String, String> all) {
    StringBuilder beans = new StringBuilder();
    beans.append(
        "<message-driven><ejb-name>%s</ejb-name><ejb-class>%s</ejb-class>"
            .formatted(name, type.getName()));
    beans.append("<messaging-type>jakarta.jms.MessageListener</messaging-type><activation-config>");
    all.forEach(
        (key, value) ->
            beans.append(
                """
                <activation-config-property>
                  <activation-config-property-name>%s</activation-config-property-name>
                  <activation-config-property-value>%s</activation-config-property-value>
                </activation-config-property>
                """
                    .formatted(key, value)));
    return beans.append("</activation-config></message-driven>").toString();
  }

  Application withoutTransactions() {
    attribute = "NotSupported";
    return this;
  }

  /** Names the adapter, for a server whose default is Artemis. */
  Application boundToRestante() {
    isBound = true;
    return this;
  }

  /** Adds a singleton that sends the text {@code started} to the replies at each start. */
  Application sendingAtStart() {
    sendsAtStart = true;
    return this;
  }

  public Application deploy() {
    String descriptor =
        """
        <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
          <enterprise-beans>%s</enterprise-beans>
          <assembly-descriptor>
            <container-transaction>
              <method><ejb-name>Bean1</ejb-name><method-name>*</method-name></method>
              <trans-attribute>%s</trans-attribute>
            </container-transaction>
          </assembly-descriptor>
        </ejb-jar>
        """
            .formatted(beans, attribute);
    WebArchive archive =
        ShrinkWrap.create(WebArchive.class, name + ".war")
            .addPackage(ScriptedBean.class.getPackage())
            .addAsResource(PERSISTENCE, "META-INF/persistence.xml")
            .addAsWebInfResource(EmptyAsset.INSTANCE, "beans.xml")
            .addAsWebInfResource(new StringAsset(descriptor), "ejb-jar.xml");
    if (isBound) {
      archive.addAsWebInfResource(
          new File("../example/src/main/webapp/WEB-INF/jboss-ejb3.xml"), "jboss-ejb3.xml");
    }
    if (sendsAtStart) {
      archive.addClass(Announcer.class);
    }
    try (Management management = own.management(node)) {
      management.deploy(archive);
    }
    deployed = true;
    return this;
  }

  String name() {
    return name;
  }

  public RestQueue source() {
    return RestQueue.named(own.admin(node), "main", name);
  }

  public RestQueue replies() {
    return RestQueue.named(own.admin(node), "main", name + "-replies");
  }

  /** Returns a text for the bean that no other test uses. It is also the id of its message. */
  String text(String words) {
    return words + "-" + name;
  }

  /** Sends a text over REST, and returns it. */
  String send(String words) {
    source().enqueue(text(words), body(text(words))).expect(201);
    return text(words);
  }

  /** Returns the fields with which REST sends a {@code TextMessage}. */
  public static Map<String, Object> body(String text) {
    return Map.of("contentType", "text/plain", "payload", text);
  }

  /** Waits until a message of the source has a state, and returns the message. */
  JsonNode awaitState(String id, String state) {
    return patiently()
        .until(
            () -> source().inspect(id).json(),
            message -> message.path("state").asText().equals(state));
  }

  void awaitGate(String gate) {
    patiently().until(() -> control("/waiting").contains(gate));
  }

  void open(String gate) {
    control("/open?name=" + gate);
  }

  List<String> calls() {
    return control("/calls");
  }

  List<String> control(String path) {
    return RestClient.at(own.rootUri(node).resolve("/" + name))
        .get(path)
        .expect(200)
        .text()
        .lines()
        .toList();
  }

  /** Returns the first bean, as {@code GET /admin/beans} lists it. */
  JsonNode listed() {
    for (JsonNode bean : own.admin(node).get("/admin/beans").expect(200).json().path("beans")) {
      if (bean.path("application").asText().equals(name)) {
        return bean;
      }
    }
    return MissingNode.getInstance();
  }

  /** Returns the committed rows of this application, in their order. */
  List<String> rows() {
    return rows(own::openDatabase, name);
  }

  /** Returns the committed rows whose texts have an ending, in their order. */
  public static List<String> rows(Callable<Connection> database, String ending) {
    try (Connection connection = database.call();
        PreparedStatement query =
            connection.prepareStatement(
                "SELECT order_id FROM shop.booking WHERE order_id LIKE ? ORDER BY id")) {
      query.setString(1, "%" + ending);
      List<String> texts = new ArrayList<>();
      try (ResultSet row = query.executeQuery()) {
        while (row.next()) {
          texts.add(row.getString(1));
        }
      }
      return texts;
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /** Receives and acknowledges all replies. Returns their texts. */
  public List<String> takeReplies() {
    return takeTexts(replies());
  }

  /** Receives and acknowledges all messages of a queue, if it exists. Returns their texts. */
  public static List<String> takeTexts(RestQueue queue) {
    List<String> texts = new ArrayList<>();
    while (queue.get().status() == 200) {
      List<RestQueue.Given> page = RestQueue.deliveries(queue.receive(Map.of("maxMessages", 100)));
      if (page.isEmpty()) {
        break;
      }
      page.forEach(reply -> texts.add(reply.payload().asText()));
      queue.settle("ack", page.toArray(RestQueue.Given[]::new)).expect(200);
    }
    return texts;
  }

  /** Executes an operation of the management interface, and returns its result. */
  public ModelNode manage(String operation, String... address) {
    try (Management management = own.management(node)) {
      return management.execute(Management.operation(operation, address));
    }
  }

  /** Executes {@code stop-delivery} or {@code start-delivery} on the first bean. */
  void switchDelivery(String operation) {
    manage(
        operation,
        "deployment",
        name + ".war",
        "subsystem",
        "ejb3",
        "message-driven-bean",
        "Bean1");
  }

  @Override
  public void close() {
    undeploy();
  }

  void undeploy() {
    if (deployed) {
      control("/waiting").forEach(this::open);
      try (Management management = own.management(node)) {
        management.remove(name + ".war");
      }
      deployed = false;
    }
  }
}
