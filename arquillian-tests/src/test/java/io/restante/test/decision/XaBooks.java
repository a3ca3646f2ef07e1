package io.restante.test.decision;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.failover.Relay;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.OwnServer;
import io.restante.test.queue.RestQueue;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jboss.dmr.ModelNode;

/**
 * Commits one transaction of each kind beside XA resources without the table of decisions, all at
 * once, and compares what they have left. Each transaction has one name for its row, its message
 * and its gate.
 */
public final class XaBooks {
  private static final List<String> DATASOURCES = List.of("PgXa", "MariaXa");
  private static final String ARTEMIS = "Artemis";

  private final Host host;
  private final ShopDatabase postgres;
  private final ShopDatabase mariadb;
  private final Callable<Connection> restante;
  private final Ledger ledger;
  private final Map<String, RestQueue> sources = new HashMap<>();
  private final String principal;
  private final List<Entry> entries = new ArrayList<>();

  private enum Kind {
    INBOX,
    SESSION_BEAN,
    MDB
  }

  /**
   * @param result null for an MDB
   */
  private record Entry(Kind kind, String resource, String name, CompletableFuture<String> result) {}

  /** Deploys the datasources and the application on the first node. */
  public XaBooks(
      OwnServer own, ShopDatabase postgres, ShopDatabase mariadb, Callable<Connection> restante) {
    this.host = Host.of(own, 0);
    this.postgres = postgres;
    this.mariadb = mariadb;
    this.restante = restante;
    postgres.addTo(host, "PgXa");
    mariadb.addTo(host, "MariaXa");
    Map<String, Integer> slots = new HashMap<>();
    for (String datasource : DATASOURCES) {
      sources.put(datasource, Ledger.queue(host, Map.of("maxAttempts", 100, "maxLeaseSeconds", 5)));
      slots.put(sources.get(datasource).name(), 1);
    }
    principal = host.admin().get("/whoami").expect(200).json().required("principalId").asText();
    host.deploy(
        Ledger.archive("xa", slots, "")
            .addAsWebInfResource(InsideServer.dependencies(), "jboss-deployment-structure.xml"));
    ledger = new Ledger(host.application("xa"));
  }

  Ledger ledger() {
    return ledger;
  }

  /**
   * Starts the transactions, and returns when a relay holds a request of each one that uses it.
   *
   * @param isDelivered whether the relay holds only the answers
   */
  public void commitUntil(Relay relay, String request, boolean isDelivered, int requests) {
    awaitConnections();
    String round = TestDomain.unique("xa");
    entries.clear();
    List<String> names = new ArrayList<>();
    for (int i = 0; i < transactions(); i++) {
      names.add(round + "-" + i);
      RestQueue.named(host.admin(), "main", queueOf(names.get(i))).put(Map.of()).expect(201);
    }
    InboxShop.addQueue(host, names.get(transactions() - 1));
    relay.watch(round);
    for (String datasource : DATASOURCES) {
      for (Kind kind : Kind.values()) {
        begin(kind, datasource, names.get(entries.size()));
      }
    }
    begin(Kind.INBOX, ARTEMIS, names.get(entries.size()));
    names.forEach(ledger::awaitGate);

    relay.holdRequests(request, isDelivered);
    names.forEach(ledger::open);
    patiently().until(() -> relay.heldRequests() >= requests);
  }

  /** Waits until the pools have replaced their dead connections. */
  void awaitConnections() {
    patiently()
        .ignoreExceptions()
        .untilAsserted(
            () -> {
              Ledger.queue(host, Map.of());
              ledger.commit("sql RestanteDS SELECT 1;sql PgXa SELECT 1;sql MariaXa SELECT 1");
            });
  }

  public static int transactions() {
    return DATASOURCES.size() * Kind.values().length + 1;
  }

  private void begin(Kind kind, String resource, String name) {
    String own = resource.equals(ARTEMIS) ? "artemis " + name : "row " + resource + " " + name;
    String steps =
        switch (kind) {
          case INBOX -> "inbox " + name;
          case SESSION_BEAN -> "enqueue %s %s %s".formatted(principal, queueOf(name), name);
          case MDB -> "send %s x _AMQ_DUPL_ID=%s".formatted(queueOf(name), name);
        };
    String script = own + ";" + steps + ";prepared " + name;
    if (kind == Kind.MDB) {
      Ledger.enqueue(sources.get(resource), TestDomain.unique("m"), script);
    }
    entries.add(new Entry(kind, resource, name, kind == Kind.MDB ? null : ledger.start(script)));
  }

  /** Requires that each caller has got this outcome. */
  public void assertReported(boolean isCommitted) {
    for (Entry entry : entries) {
      if (entry.kind() != Kind.MDB) {
        assertThat(entry.result().join())
            .as("%s", entry)
            .contains(isCommitted ? Ledger.COMMITTED : "RollbackException");
      }
    }
  }

  /**
   * Requires that both parts of each transaction have this outcome. An MDB tries until it commits.
   */
  public void assertStored(boolean isCommitted) {
    // After a restart, the gates are closed again.
    entries.forEach(entry -> ledger.open(entry.name()));
    sources.values().forEach(Ledger::awaitEmpty);
    patiently()
        .ignoreExceptions()
        .until(
            () ->
                postgres.column("SELECT gid FROM pg_prepared_xacts").isEmpty()
                    && mariadb.column("XA RECOVER").isEmpty()
                    && preparedInArtemis().isEmpty());
    for (Entry entry : entries) {
      int expected = isCommitted || entry.kind() == Kind.MDB ? 1 : 0;
      patiently()
          .untilAsserted(
              () ->
                  assertThat(List.of(inXaResource(entry), inRestante(entry)))
                      .as("%s beside %s", entry.kind(), entry.resource())
                      .containsOnly(expected));
    }
  }

  private int inXaResource(Entry entry) {
    if (!entry.resource().equals(ARTEMIS)) {
      return (entry.resource().equals("PgXa") ? postgres : mariadb).rows(entry.name()).size();
    }
    ModelNode count = Management.onArtemis("read-attribute", "jms-queue", entry.name());
    count.get("name").set("message-count");
    return execute(count).asInt();
  }

  private int inRestante(Entry entry) {
    if (entry.kind() == Kind.INBOX) {
      return ShopDatabase.column(
              restante,
              "SELECT 1 FROM inbox WHERE completed_at IS NOT NULL AND message_id = '%s'"
                  .formatted(entry.name()))
          .size();
    }
    return (int)
        RestQueue.named(host.admin(), "main", queueOf(entry.name())).counter("storedMessages");
  }

  /** The name differs, so that a relay does not watch the connections that look a queue up. */
  private static String queueOf(String name) {
    return name.replace("xa", "q");
  }

  private List<ModelNode> preparedInArtemis() {
    return execute(
            Management.operation(
                "list-prepared-transactions",
                "subsystem",
                "messaging-activemq",
                "server",
                "default"))
        .asListOrEmpty();
  }

  private ModelNode execute(ModelNode operation) {
    ModelNode result = new ModelNode();
    host.manage(server -> result.set(server.execute(operation)));
    return result;
  }
}
