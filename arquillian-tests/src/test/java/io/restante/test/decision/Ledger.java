package io.restante.test.decision;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.decision.ledger.LedgerBean;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.RestClient;
import io.restante.test.jms.Application;
import io.restante.test.jms.scripted.Gates;
import io.restante.test.jms.scripted.LastSynchronization;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** A deployment of {@link LedgerBean} and its servlet. */
public final class Ledger {
  static final String COMMITTED = "COMMITTED";

  private static final String BEAN =
      """
      <message-driven>
        <ejb-name>Bean%d</ejb-name><ejb-class>%s</ejb-class>
        <messaging-type>jakarta.jms.MessageListener</messaging-type>
        <activation-config>%s%s</activation-config>
      </message-driven>
      """;
  private static final String PROPERTY =
      """
      <activation-config-property>
        <activation-config-property-name>%s</activation-config-property-name>
        <activation-config-property-value>%s</activation-config-property-value>
      </activation-config-property>
      """;

  /** The server chooses the {@link Broker}, so that both run the same archive. */
  private static final String ADAPTER =
      """
      <jboss:ejb-jar xmlns:jboss="urn:jboss:jakartaee:1.0" xmlns="https://jakarta.ee/xml/ns/jakartaee"
                     xmlns:r="urn:resource-adapter-binding:2.0" version="4.0">
        <assembly-descriptor>
          <r:resource-adapter-binding>
            <ejb-name>*</ejb-name><r:resource-adapter-name>${ledger.adapter:restante}</r:resource-adapter-name>
          </r:resource-adapter-binding>
        </assembly-descriptor>
      </jboss:ejb-jar>
      """;

  private final RestClient servlet;

  /**
   * @param slots the slots of a bean for each source
   */
  public Ledger(Host host, Map<String, Integer> slots) {
    this(host, slots, "");
  }

  /**
   * @param resources elements of {@code web.xml}
   */
  Ledger(Host host, Map<String, Integer> slots, String resources) {
    String name = TestDomain.unique("ledger");
    host.deploy(archive(name, slots, resources));
    servlet = host.application(name);
  }

  /** Calls an {@link #archive} that the caller has deployed. */
  public Ledger(RestClient servlet) {
    this.servlet = servlet;
  }

  public static WebArchive archive(String name, Map<String, Integer> slots, String resources) {
    WebArchive archive =
        ShrinkWrap.create(WebArchive.class, name + ".war")
            .addPackage(LedgerBean.class.getPackage())
            .addClasses(Gates.class, LastSynchronization.class)
            .setManifest(new StringAsset("Dependencies: com.h2database.h2\n"))
            .setWebXML(
                new StringAsset(
                    "<web-app xmlns=\"https://jakarta.ee/xml/ns/jakartaee\" version=\"6.0\">"
                        + resources
                        + "</web-app>"));
    List<String> beans = new ArrayList<>();
    slots.forEach(
        (source, number) ->
            beans.add(
                BEAN.formatted(
                    beans.size(),
                    LedgerBean.class.getName(),
                    PROPERTY.formatted("destination", source),
                    PROPERTY.formatted("maxSession", number))));
    if (!beans.isEmpty()) {
      archive
          .addAsWebInfResource(new StringAsset(ADAPTER), "jboss-ejb3.xml")
          .addAsWebInfResource(
              new StringAsset(
                  "<ejb-jar xmlns=\"https://jakarta.ee/xml/ns/jakartaee\" version=\"4.0\"><enterprise-beans>%s</enterprise-beans></ejb-jar>"
                      .formatted(String.join("", beans))),
              "ejb-jar.xml");
    }
    return archive;
  }

  /** Returns the SQL that {@code restantectl decision-table} prints, without its semicolon. */
  public static String table(String dialect) {
    try {
      return Files.readString(Path.of("../db/src/main/resources/db/decision", dialect + ".sql"))
          .replaceAll("[;\n]", " ");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Creates a queue in the domain {@code main}. */
  public static RestQueue queue(Host host, Map<String, ?> policy) {
    RestQueue queue = RestQueue.named(host.admin(), "main", TestDomain.unique("q"));
    Map<String, Object> all = new HashMap<>(Map.of("retryBaseMillis", 0));
    all.putAll(policy);
    queue.put(all).expect(201);
    return queue;
  }

  /** Returns the steps that write a row and send a reply, both with one text. */
  public static String step(String datasource, RestQueue replies, String text) {
    return "row %s %s;send %s %2$s".formatted(datasource, text, replies.name());
  }

  public static void enqueue(RestQueue source, String id, String steps) {
    source.enqueue(id, Application.body(steps)).expect(201);
  }

  /** Sends up to 100 messages, whose ids are the texts of their steps. */
  public static void enqueue(RestQueue source, List<String> texts, UnaryOperator<String> steps) {
    List<?> items =
        texts.stream()
            .map(
                text ->
                    Map.of(
                        "queue",
                        source.name(),
                        "messageId",
                        text,
                        "contentType",
                        "text/plain",
                        "payload",
                        steps.apply(text)))
            .toList();
    assertThat(
            RestTopic.statuses(
                source.caller().post("/domains/main/messages", Map.of("items", items))))
        .containsOnly(201);
  }

  /** Receives and acknowledges all messages. Returns their texts. */
  public static List<String> take(RestQueue queue) {
    return Application.takeTexts(queue);
  }

  public static void awaitEmpty(RestQueue queue) {
    patiently()
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(queue.counter("storedMessages")).isZero());
  }

  /** Sends a text through JMS, so with either broker. */
  void send(String queue, String text) {
    call("/send", queue + " " + text).join();
  }

  /** Returns the texts in a queue through JMS, and leaves them there. */
  List<String> browse(String queue) {
    return call("/browse", queue).join().lines().toList();
  }

  /** Runs each line in a transaction. Returns a line for each: COMMITTED, or its failure. */
  String run(String steps) {
    return start(steps).join();
  }

  /** Does the same with one open connection for all lines, which the step {@code kept} uses. */
  String runKeepingConnection(String datasource, String steps) {
    return call("/keep", datasource + " " + steps).join();
  }

  public void commit(String steps) {
    assertThat(run(steps).lines()).containsOnly(COMMITTED);
  }

  CompletableFuture<String> start(String steps) {
    return call("/run", steps);
  }

  /** Starts a transaction, and returns when it is prepared or has failed. */
  public Held hold(String steps) {
    String name = TestDomain.unique("held");
    CompletableFuture<String> result = start(steps + ";decide " + name);
    Optional<String> gate =
        patiently()
            .pollInterval(Duration.ofMillis(5))
            .until(
                () -> waiting().stream().filter(each -> each.startsWith(name + "=")).findAny(),
                found -> found.isPresent() || result.isDone());
    return new Held(this, gate.orElse(null), result);
  }

  /**
   * @param gate null if the preparation has failed
   */
  public record Held(Ledger ledger, String gate, CompletableFuture<String> result) {
    String received() {
      return requireGate().split("=", 2)[1];
    }

    private String requireGate() {
      return Objects.requireNonNull(gate, result::join);
    }

    String proceed() {
      ledger.open(requireGate());
      return result.join();
    }

    public void commit() {
      assertThat(proceed()).isEqualTo(COMMITTED);
    }

    public void abort() {
      ledger.call("/abort", requireGate().split("=", 2)[0]).join();
      assertThat(proceed()).contains("RollbackException");
    }
  }

  public List<String> waiting() {
    return call("/waiting", "").join().lines().toList();
  }

  void awaitGate(String gate) {
    patiently().until(() -> waiting().contains(gate));
  }

  public void open(String gate) {
    call("/open", gate).join();
  }

  private CompletableFuture<String> call(String path, String value) {
    return servlet
        .sendAsync("GET", path + "?v=" + URLEncoder.encode(value, StandardCharsets.UTF_8), null)
        .thenApply(reply -> reply.expect(200).text());
  }
}
