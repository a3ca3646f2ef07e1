package io.restante.test.atomic;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.Together;
import io.restante.test.harness.TwoNodes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Atomic commands on two nodes name the same resources in all orders, while an application writes
 * to them by session beans.
 */
@OnTwoNodes
class LockOrderIT {
  private static final String WAR = "writer.war";
  private static final int CALLERS = 6;

  /** The kinds in the order of locks. */
  private static final List<String> KINDS = List.of("mailbox", "collection", "topic", "queue");

  private final OwnServer own = TwoNodes.running();
  private final TestDomain domain = TestDomain.newDomain(own.admin(0));
  private final String principal = domain.admin().get("/whoami").expect(200).text("principalId");
  private final List<Workspace> workspaces =
      Stream.generate(() -> Workspace.in(domain)).limit(3).toList();
  private final List<String> committed = new CopyOnWriteArrayList<>();
  private volatile boolean writing = true;

  @BeforeAll
  static void deployApplication() {
    try (Management management = TwoNodes.running().management(0)) {
      management.deploy(
          ShrinkWrap.create(WebArchive.class, WAR)
              .addClass(WritingServlet.class)
              .addAsWebInfResource(InsideServer.dependencies(), "jboss-deployment-structure.xml"));
    }
  }

  @AfterAll
  static void undeployApplication() {
    try (Management management = TwoNodes.running().management(0)) {
      management.execute(Management.operation("remove", "deployment", WAR));
    }
  }

  @Test
  void applicationThatKeepsTheOrderOfLocksMeetsNoDeadlock() {
    assertThat(writeBesideCommands(Collections.nCopies(12, KINDS))).containsOnly("COMMITTED");
  }

  /**
   * The database ends these deadlocks. Restante repeats its own transaction, but not the caller's.
   */
  @Test
  void restCallersSeeNoDeadlockWithAnApplicationThatLocksInAnyOrder() {
    assertThat(writeBesideCommands(orders(KINDS))).isSubsetOf("COMMITTED", "UNAVAILABLE");
  }

  /** Returns the outcomes of the application's transactions. Fails if a command is refused. */
  private List<String> writeBesideCommands(List<List<String>> ordersOfKinds) {
    workspaces.forEach(each -> each.mailbox().put(Map.of("maxPendingCount", 100_000)).expect(200));
    List<String> outcomes = new ArrayList<>();
    List<Callable<Object>> tasks = new ArrayList<>();
    IntStream.range(0, CALLERS)
        .forEach(caller -> tasks.add(Executors.callable(() -> sendCommands(caller))));
    tasks.add(
        () -> {
          try {
            return outcomes.addAll(ordersOfKinds.stream().map(this::callApplication).toList());
          } finally {
            writing = false;
          }
        });

    Together.call(tasks);

    workspaces.forEach(each -> each.requireOutputs(committed));
    return outcomes;
  }

  private void sendCommands(int caller) {
    List<Workspace> order = orders(workspaces).get(caller);
    for (int round = 0; writing; round++) {
      String id = caller + "-" + round;
      own.admin((caller + round) % 2)
          .post(order.get(0).commandsPath(), Workspace.outputs(order, id))
          .expect(200);
      committed.add(id);
    }
  }

  private String callApplication(List<String> kinds) {
    String id = TestDomain.unique("bean");
    String query =
        "?caller=%s&domain=%s&id=%s&kind=%s&name=%s"
            .formatted(
                principal,
                domain.domain(),
                id,
                String.join("&kind=", kinds),
                workspaces.stream().map(Workspace::name).collect(Collectors.joining("&name=")));
    String outcome =
        RestClient.at(own.rootUri(0).resolve("/writer"))
            .post("/write" + query, null)
            .expect(200)
            .text();
    if (outcome.equals("COMMITTED")) {
      committed.add(id);
    }
    return outcome;
  }

  /** Returns all permutations. */
  private static <T> List<List<T>> orders(List<T> elements) {
    if (elements.size() == 1) {
      return List.of(elements);
    }
    List<List<T>> orders = new ArrayList<>();
    for (T first : elements) {
      for (List<T> rest :
          orders(elements.stream().filter(other -> !other.equals(first)).toList())) {
        orders.add(Stream.concat(Stream.of(first), rest.stream()).toList());
      }
    }
    return List.copyOf(orders);
  }
}
