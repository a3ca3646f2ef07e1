package io.restante.test.amqp.protocols;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.restante.content.Payloads;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.qpid.proton.amqp.messaging.Outcome;

/** REST, or the session bean behind a servlet that takes the same JSON. */
final class OverHttp implements Protocol {
  private final RestClient client;
  private String token;

  OverHttp(RestClient client) {
    this.client = client;
  }

  @Override
  public String send(RestQueue queue, String messageId, String key, Body body) throws IOException {
    Map<String, Object> fields = new HashMap<>(Map.of("headers", body.headers()));
    fields.put(
        "payload", new ObjectMapper().readTree(Payloads.ofBytes(body.contentType(), body.bytes())));
    fields.put("contentType", body.contentType());
    fields.put("orderingKey", key);
    fields.values().removeIf(Objects::isNull);
    Reply reply = queue.as(client).enqueue(messageId, fields);
    return reply.status() < 300 ? "STORED" : reply.json().path("code").asText();
  }

  @Override
  public Optional<Received> receive(RestQueue queue) {
    JsonNode delivery =
        queue
            .as(client)
            .receive(Map.of("maxMessages", 1))
            .expect(200)
            .json()
            .path("deliveries")
            .path(0);
    if (delivery.isMissingNode()) {
      return Optional.empty();
    }
    token = delivery.path("token").asText();
    String type = delivery.path("contentType").textValue();
    Map<String, String> headers = new HashMap<>();
    delivery
        .path("headers")
        .properties()
        .forEach(header -> headers.put(header.getKey(), header.getValue().asText()));
    Body body = Body.of(type, Payloads.bytes(type, delivery.path("payload").toString()), headers);
    return Optional.of(
        new Received(delivery.path("messageId").asText(), delivery.path("attempt").asInt(), body));
  }

  @Override
  public void settle(RestQueue queue, Outcome outcome) {
    boolean parks = outcome == Outcome.PARK;
    queue
        .as(client)
        .settle(
            parks ? "nack" : outcome.name().toLowerCase(Locale.ROOT),
            List.of(token),
            parks ? Map.of("final", true) : Map.of())
        .expect(200);
  }
}
