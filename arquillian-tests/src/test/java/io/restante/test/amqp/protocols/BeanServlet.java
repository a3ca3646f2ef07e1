package io.restante.test.amqp.protocols;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.access.Caller;
import io.restante.error.RestanteException;
import io.restante.queue.Delivery;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.Queues;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import jakarta.ejb.EJB;
import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.StringReader;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * An application on the server that passes requests to the session bean. The token is the id of the
 * principal.
 */
@WebServlet("/domains/*")
public class BeanServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;

  @EJB(lookup = "java:global/restante/restante-ejb/QueuesBean!io.restante.queue.Queues")
  private transient Queues queues;

  @Override
  protected void doPost(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    List<String> path = List.of(request.getPathInfo().split("/", -1));
    Caller caller = new Caller(request.getHeader("Authorization").substring("Bearer ".length()));
    QueueAddress queue = new QueueAddress(path.get(1), path.get(3));
    JsonObject body = Json.createReader(request.getInputStream()).readObject();
    JsonObjectBuilder answer = Json.createObjectBuilder();
    try {
      String action = path.get(path.size() - 1);
      switch (action) {
        case "messages" -> queues.enqueue(caller, message(queue, body));
        case "receive" -> answer.add("deliveries", receive(caller, queue));
        default -> {
          JsonObject item = body.getJsonArray("items").getJsonObject(0);
          queues.settle(
              caller,
              queue,
              Settlement.valueOf(action.toUpperCase(Locale.ROOT)),
              new DeliverySettlement(
                  item.getString("token"), null, null, item.getBoolean("final", false)));
        }
      }
    } catch (RestanteException refusal) {
      response.setStatus(refusal.code().status());
      answer.add("code", refusal.code().name());
    }
    response.getOutputStream().write(answer.build().toString().getBytes(UTF_8));
  }

  private static OutgoingMessage message(QueueAddress queue, JsonObject body) {
    Map<String, String> headers = new HashMap<>();
    body.getJsonObject("headers")
        .forEach((name, value) -> headers.put(name, ((JsonString) value).getString()));
    return OutgoingMessage.of(queue, body.getString("messageId"), body.get("payload").toString())
        .withContentType(body.getString("contentType", null))
        .withHeaders(headers)
        .withOrderingKey(body.getString("orderingKey", null));
  }

  private JsonArrayBuilder receive(Caller caller, QueueAddress queue) {
    JsonArrayBuilder deliveries = Json.createArrayBuilder();
    for (Delivery delivery : queues.receive(caller, queue, ReceiveRequest.of(1))) {
      deliveries.add(
          Json.createObjectBuilder()
              .add("messageId", delivery.messageId())
              .add("attempt", delivery.attempt())
              .add("token", delivery.token())
              .add("headers", Json.createObjectBuilder(delivery.headers()))
              .add(
                  "contentType",
                  delivery.contentType() == null
                      ? JsonValue.NULL
                      : Json.createValue(delivery.contentType()))
              .add("payload", Json.createReader(new StringReader(delivery.payload())).readValue()));
    }
    return deliveries;
  }
}
