package io.restante.test.commit;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.restante.server.WildFlyServer;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.jms.scripted.BeforeTheCommit;
import io.restante.test.jms.scripted.Gates;
import io.restante.test.queue.RestQueue;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** A deployment of {@link StepServlet} on one node. */
public final class Steps implements AutoCloseable {
  public static final String COMMITTED = "COMMITTED";

  private final String name = TestDomain.unique("steps");
  private final Management management;
  private final WildFlyServer node;
  private final RestClient servlet;
  private final String caller;
  private final boolean isShared;

  /**
   * The end of a transaction.
   *
   * @param code {@link #COMMITTED}, an error code, or the class of another exception
   * @param ids those of its messages
   */
  public record Outcome(String code, List<String> ids) {}

  private Steps(Management management, WildFlyServer node, RestClient admin, boolean isShared) {
    this.management = management;
    this.node = node;
    this.isShared = isShared;
    management.deploy(
        ShrinkWrap.create(WebArchive.class, name + ".war")
            .addClasses(StepServlet.class, Gates.class, BeforeTheCommit.class)
            .addAsWebInfResource(InsideServer.dependencies(), "jboss-deployment-structure.xml"));
    servlet = RestClient.at(node.rootUri().resolve("/" + name));
    caller = admin.get("/whoami").expect(200).text("principalId");
  }

  public static Steps onSharedServer() {
    return new Steps(TestServer.management(), TestServer.process(), RestClient.admin(), true);
  }

  public static Steps on(OwnServer own, int node) {
    return new Steps(own.management(node), own.node(node), own.admin(node), false);
  }

  /** Runs a transaction, and returns its code. */
  public String run(Step step) {
    return start(step).join().code();
  }

  /** Runs a transaction that must be committed. Returns the ids of its messages. */
  public List<String> commit(Step step) {
    Outcome outcome = start(step).join();
    assertThat(outcome.code()).isEqualTo(COMMITTED);
    return outcome.ids();
  }

  public CompletableFuture<Outcome> start(Step step) {
    return startAll(List.of(step)).thenApply(outcomes -> outcomes.get(0));
  }

  /** Runs transactions at the same time. */
  CompletableFuture<List<Outcome>> startAll(List<Step> steps) {
    return servlet
        .sendAsync("POST", "/?caller=" + caller, steps.stream().map(Step::calls).toList())
        .thenApply(
            reply ->
                List.of(
                    new ObjectMapper().convertValue(reply.expect(200).json(), Outcome[].class)));
  }

  /** Runs a transaction until just before its commit. The result lets it continue. */
  public Supplier<Outcome> hang(Step step) {
    String gate = TestDomain.unique("gate");
    CompletableFuture<Outcome> outcome = start(step.hang(gate));
    patiently().until(() -> outcome.isDone() || servlet.get("/").text().contains(gate));
    assertThat(outcome).isNotDone();
    return () -> {
      servlet.get("/?open=" + gate).expect(200);
      return outcome.join();
    };
  }

  /**
   * Commits a message that remains in the intake, because the queue becomes full before the commit.
   */
  public String leaveInIntake(RestQueue queue, Map<String, ?> fields) {
    Supplier<Outcome> commit = hang(new Step().send(queue, fields));
    while (queue.enqueue(TestDomain.unique("filler")).status() == 201) {
      assertThat(queue.counter("storedMessages")).isLessThan(100);
    }
    Outcome outcome = commit.get();
    assertThat(outcome.code()).isEqualTo(COMMITTED);
    return outcome.ids().get(0);
  }

  /** Returns how many sends and acknowledgements of the node have taken the lock, or have not. */
  public long writes(boolean locked) {
    return (long)
        Metrics.of(
            node, "restante_queue_writes_at_commit_total\\{[^}]*locked=\"" + locked + "\"[^}]*}");
  }

  /** Gives a new queue its gate, as the first transaction of an application does. */
  public static RestQueue withGate(Callable<Connection> database, RestQueue queue) {
    String id = "(SELECT id FROM queue WHERE name = '%s')".formatted(queue.name());
    try (Connection connection = database.call();
        Statement statement = connection.createStatement()) {
      statement.execute("INSERT INTO queue_gate VALUES (%s, 1, 1)".formatted(id));
      statement.execute("UPDATE queue_counter SET has_gate = TRUE WHERE queue_id = " + id);
      return queue;
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /** Receives and acknowledges the ready messages. Returns their payloads, which are texts. */
  public static List<String> takeAll(RestQueue queue) {
    List<String> texts = new ArrayList<>();
    for (List<RestQueue.Given> page = next(queue); !page.isEmpty(); page = next(queue)) {
      page.forEach(message -> texts.add(message.payload().asText()));
      queue.settle("ack", page.toArray(RestQueue.Given[]::new)).expect(200);
    }
    return texts;
  }

  private static List<RestQueue.Given> next(RestQueue queue) {
    return RestQueue.deliveries(queue.receive(Map.of("maxMessages", 100)));
  }

  /** Returns the results of a check of the queue, which has none if it is consistent. */
  public static JsonNode faults(RestQueue queue) {
    return queue
        .caller()
        .post("/admin/check", Map.of("queuePattern", queue.name()))
        .expect(200)
        .json()
        .required("inconsistent");
  }

  @Override
  public void close() {
    if (node.isRunning()) {
      management.remove(name + ".war");
    }
    if (!isShared) {
      management.close();
    }
  }
}
