package io.restante.test.commit;

import io.restante.access.Caller;
import io.restante.error.RestanteException;
import io.restante.platform.database.DatabaseErrors;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.Queues;
import io.restante.queue.Settlement;
import io.restante.test.jms.scripted.BeforeTheCommit;
import io.restante.test.jms.scripted.Gates;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonValue;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import javax.sql.DataSource;

/** Runs the calls that a request lists in one transaction, and answers with the outcome. */
@WebServlet("/*")
public class StepServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;

  /** More threads would wait longer for one of the 64 connections than the pool allows. */
  private static final Semaphore CONNECTIONS = new Semaphore(52);

  @EJB(lookup = "java:global/restante/restante-ejb/QueuesBean!io.restante.queue.Queues")
  private transient Queues queues;

  @Resource(lookup = "java:jboss/datasources/RestanteDS")
  private transient DataSource database;

  @Resource private transient UserTransaction transaction;
  @Resource private transient TransactionSynchronizationRegistry registry;
  @Resource private transient ManagedThreadFactory threads;

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    if (request.getParameter("open") != null) {
      Gates.open(request.getParameter("open"));
    }
    response.getWriter().print(String.join("\n", Gates.waiting()));
  }

  /** Each transaction has its own thread, because the server has few for requests. */
  @Override
  protected void doPost(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    Caller caller = new Caller(request.getParameter("caller"));
    List<CompletableFuture<JsonObject>> outcomes = new ArrayList<>();
    try (JsonReader reader = Json.createReader(request.getInputStream())) {
      for (JsonValue calls : reader.readArray()) {
        outcomes.add(
            CompletableFuture.supplyAsync(
                () -> run(caller, calls.asJsonArray()), task -> threads.newThread(task).start()));
      }
    }
    response.setContentType("application/json");
    response.getWriter().print(outcomes.stream().map(CompletableFuture::join).toList());
  }

  private JsonObject run(Caller caller, JsonArray calls) {
    List<String> ids = new ArrayList<>();
    String code = "COMMITTED";
    CONNECTIONS.acquireUninterruptibly();
    try {
      transaction.begin();
      try {
        for (JsonValue call : calls) {
          call(caller, call.asJsonObject(), ids);
        }
      } catch (RuntimeException | SQLException failure) {
        transaction.rollback();
        throw failure;
      }
      transaction.commit();
    } catch (Exception failure) {
      code = codeOf(failure);
    } finally {
      CONNECTIONS.release();
    }
    return Json.createObjectBuilder()
        .add("code", code)
        .add("ids", Json.createArrayBuilder(ids))
        .build();
  }

  private void call(Caller caller, JsonObject call, List<String> ids) throws SQLException {
    switch (call.getString("call")) {
      case "row" -> book(call.getString("text"));
      case "ack" -> queues.acknowledgeAtCommit(caller, queue(call), call.getString("token"));
      case "settle" ->
          queues.settle(
              caller, queue(call), Settlement.ACK, DeliverySettlement.of(call.getString("token")));
      case "send" -> {
        for (int i = call.getInt("times", 1); i > 0; i--) {
          ids.add(send(caller, call));
        }
      }
      case "reuse" ->
          queues.enqueue(
              caller, OutgoingMessage.of(queue(call), ids.get(0), call.get("payload").toString()));
      case "rollback" -> registry.setRollbackOnly();
      default ->
          registry.registerInterposedSynchronization(
              new BeforeTheCommit(registry, call.getString("gate")));
    }
  }

  private String send(Caller caller, JsonObject call) {
    QueueAddress queue = queue(call);
    String payload = call.get("payload").toString();
    Function<String, OutgoingMessage> withId =
        id ->
            OutgoingMessage.of(queue, id, payload)
                .withOrderingKey(call.getString("orderingKey", null))
                .withNotBefore(time(call, "notBefore"))
                .withExpiresAt(time(call, "expiresAt"))
                .withReplaceKey(call.getString("replaceKey", null))
                .withPriority(call.getInt("priority", 4))
                .withFairnessKey(call.getString("fairnessKey", null));
    if (call.containsKey("messageId")) {
      return queues.enqueueAtCommit(caller, withId.apply(call.getString("messageId")));
    }
    return call.size() == 4
        ? queues.enqueueAtCommit(caller, queue, payload)
        : queues.enqueueAtCommit(caller, withId);
  }

  private void book(String text) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement insert =
            connection.prepareStatement("INSERT INTO shop.booking (order_id) VALUES (?)")) {
      insert.setString(1, text);
      insert.executeUpdate();
    }
  }

  private static QueueAddress queue(JsonObject call) {
    return new QueueAddress(call.getString("domain"), call.getString("queue"));
  }

  private static Instant time(JsonObject call, String name) {
    return call.containsKey(name) ? Instant.parse(call.getString(name)) : null;
  }

  private static String codeOf(Throwable failure) {
    return DatabaseErrors.causes(failure)
        .filter(RestanteException.class::isInstance)
        .map(refusal -> ((RestanteException) refusal).code().name())
        .findFirst()
        .orElse(failure.getClass().getSimpleName());
  }
}
