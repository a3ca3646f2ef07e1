package io.restante.test.decision;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.restante.test.harness.Management;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import java.io.File;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.Archive;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.importer.ZipImporter;
import org.jboss.shrinkwrap.api.spec.JavaArchive;

/** A server on which a test deploys archives and datasources. Closing it removes them. */
public final class Host implements AutoCloseable {
  private static final String SORTER =
      "<exception-sorter class-name=\"org.jboss.jca.adapters.jdbc.extensions.postgres.PostgreSQLExceptionSorter\"/>";

  private final Supplier<Management> management;
  private final Consumer<Management> release;
  private final URI root;
  private final RestClient admin;
  private final Deque<String> deployed = new ArrayDeque<>();
  private final Deque<ModelNode> removals = new ArrayDeque<>();

  private Host(
      Supplier<Management> management, Consumer<Management> release, URI root, RestClient admin) {
    this.management = management;
    this.release = release;
    this.root = root;
    this.admin = admin;
  }

  public static Host shared() {
    return new Host(TestServer::management, kept -> {}, TestServer.rootUri(), RestClient.admin());
  }

  public static Host of(OwnServer own, int node) {
    return new Host(
        () -> own.management(node), Management::close, own.rootUri(node), own.admin(node));
  }

  /** Returns the same server, with another client of its administrator. */
  public Host as(RestClient otherAdmin) {
    return new Host(management, release, root, otherAdmin);
  }

  public RestClient admin() {
    return admin;
  }

  RestClient application(String name) {
    return RestClient.at(root.resolve("/" + name));
  }

  void manage(Consumer<Management> work) {
    Management connection = management.get();
    try {
      work.accept(connection);
    } finally {
      release.accept(connection);
    }
  }

  void deploy(Archive<?> archive) {
    manage(server -> server.deploy(archive));
    deployed.push(archive.getName());
  }

  /** Adds a resource of the management model, until this object is closed. */
  void add(ModelNode operation) {
    manage(server -> server.execute(operation));
    ModelNode removal = Management.operation("remove");
    removal.get("address").set(operation.get("address"));
    removals.push(removal);
  }

  void remove(String name) {
    manage(server -> server.remove(name));
    deployed.remove(name);
  }

  /**
   * Adds the datasource {@code java:jboss/datasources/<name>}. It is XA if its name ends with Xa.
   * It validates its connections unless its name begins with Unchecked. It has the exception sorter
   * of PostgreSQL if its name ends with Sorted. If its name begins with Untracked, a handle may
   * outlive its transaction, as with the datasources in the configuration of a server.
   */
  public Host datasource(String name, String url, String user, String password) {
    return datasource(name, new Login(url, user, password), name.endsWith("Xa"), 60);
  }

  record Login(String url, String user, String password) {}

  Host datasource(String name, Login login, boolean isXa, int connections) {
    String product = login.url().split(":", 3)[1];
    if (product.equals("postgresql") && !deployed.contains("postgresql.jar")) {
      deploy(
          ShrinkWrap.create(ZipImporter.class, "postgresql.jar")
              .importFrom(jarOf(org.postgresql.Driver.class))
              .as(JavaArchive.class));
    }
    Map<String, String> xaClasses =
        Map.of(
            "postgresql",
            "org.postgresql.xa.PGXADataSource",
            "mariadb",
            "org.mariadb.jdbc.MariaDbDataSource",
            "h2",
            "org.h2.jdbcx.JdbcDataSource");
    String source =
        isXa
            ? "<xa-datasource-property name=\"Url\">%s</xa-datasource-property><xa-datasource-class>%s</xa-datasource-class>"
                .formatted(login.url(), xaClasses.get(product))
            : "<connection-url>%s</connection-url>".formatted(login.url());
    String driver =
        product.equals("postgresql")
            ? "postgresql.jar"
            : name.startsWith("Guarded") ? "restante" : product;
    String descriptor =
        """
        <datasources xmlns="http://www.jboss.org/ironjacamar/schema">
          <%1$sdatasource jndi-name="java:jboss/datasources/%2$s" pool-name="%2$s"%10$s>
            %3$s<driver>%4$s</driver>
            <%1$spool><max-pool-size>%7$d</max-pool-size></%1$spool>
            <security><user-name>%5$s</user-name><password>%6$s</password></security>
            <validation>
              <check-valid-connection-sql>SELECT 1</check-valid-connection-sql>
              <validate-on-match>%8$s</validate-on-match>%9$s
            </validation>
          </%1$sdatasource>
        </datasources>
        """
            .formatted(
                isXa ? "xa-" : "",
                name,
                source,
                driver,
                login.user(),
                login.password(),
                connections,
                !name.startsWith("Unchecked"),
                name.endsWith("Sorted") ? SORTER : "",
                name.startsWith("Untracked") ? " tracking=\"false\"" : "");
    deploy(
        ShrinkWrap.create(JavaArchive.class, name + ".jar")
            .addAsManifestResource(new StringAsset(descriptor), name + "-ds.xml"));
    return this;
  }

  static File jarOf(Class<?> type) {
    return new File(
        URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
  }

  /** Returns the resources of a domain that need a repair. */
  List<JsonNode> inconsistent(String domain) {
    List<JsonNode> found = new ArrayList<>();
    for (String kind : List.of("mailbox", "queue", "topic", "group")) {
      admin
          .post("/admin/check", Map.of("domain", domain, kind + "Pattern", "*"))
          .expect(200)
          .json()
          .required("inconsistent")
          .forEach(found::add);
    }
    return found;
  }

  /** Returns the commits in doubt. */
  public JsonNode commits() {
    return admin.get("/admin/commits").expect(200).json().required("commits");
  }

  /** Returns the bean of a queue or topic, as {@code GET /admin/beans} lists it. */
  public JsonNode bean(String source) {
    return admin.get("/admin/beans").expect(200).json().findParents("source").stream()
        .filter(bean -> bean.path("source").asText().matches(".*/" + source + "(/.*)?"))
        .findAny()
        .orElse(MissingNode.getInstance());
  }

  @Override
  public void close() {
    List.copyOf(deployed).forEach(this::remove);
    while (!removals.isEmpty()) {
      manage(server -> server.execute(removals.pop()));
    }
  }
}
