package io.restante.test.amqp.protocols;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.qpid.proton.amqp.messaging.Outcome;
import org.apache.qpid.protonj2.client.Client;
import org.apache.qpid.protonj2.client.Connection;
import org.apache.qpid.protonj2.client.ConnectionOptions;
import org.apache.qpid.protonj2.client.Delivery;
import org.apache.qpid.protonj2.client.Message;
import org.apache.qpid.protonj2.client.Receiver;
import org.apache.qpid.protonj2.client.ReceiverOptions;
import org.apache.qpid.protonj2.client.Tracker;
import org.apache.qpid.protonj2.client.exceptions.ClientException;

/** AMQP over TCP, with the client ProtonJ2. */
final class OverAmqp implements Protocol {
  private static final String JSON = "application/json";

  private final Client client = Client.create();
  private final Connection connection;
  private Delivery last;

  OverAmqp() throws ClientException {
    connection =
        client.connect(
            "127.0.0.1",
            TestServer.amqpPort(),
            new ConnectionOptions().user("test").password(TestServer.adminToken()));
  }

  @Override
  public String send(RestQueue queue, String messageId, String key, Body body)
      throws ClientException {
    Message<byte[]> message =
        Message.create(body.bytes())
            .to(queue.path())
            .messageId(messageId)
            .groupId(key)
            .contentType(Objects.requireNonNullElse(body.contentType(), JSON))
            .subject(body.headers().get("amqp.subject"));
    for (Map.Entry<String, String> header : body.headers().entrySet()) {
      if (!header.getKey().equals("amqp.subject")) {
        message.property(header.getKey(), header.getValue());
      }
    }
    Tracker tracker = connection.send(message).awaitSettlement(20, TimeUnit.SECONDS);
    return tracker.remoteState().isAccepted() ? "STORED" : "REJECTED";
  }

  @Override
  public Optional<Received> receive(RestQueue queue) throws Exception {
    Receiver receiver =
        connection.openReceiver(
            queue.path(), new ReceiverOptions().creditWindow(0).autoAccept(false));
    receiver.openFuture().get(20, TimeUnit.SECONDS);
    receiver.addCredit(1).drain().get(20, TimeUnit.SECONDS);
    Delivery delivery = receiver.receive(100, TimeUnit.MILLISECONDS);
    if (delivery == null) {
      receiver.close();
      return Optional.empty();
    }
    last = delivery;
    Message<Object> message = delivery.message();
    Map<String, String> headers = new HashMap<>();
    message.forEachProperty((name, value) -> headers.put(name, (String) value));
    Optional.ofNullable(message.subject())
        .ifPresent(subject -> headers.put("amqp.subject", subject));
    byte[] bytes =
        message.body() instanceof String text ? text.getBytes(UTF_8) : (byte[]) message.body();
    String type =
        JSON.equals(message.contentType())
            ? null
            : Objects.requireNonNullElse(message.contentType(), "text/plain");
    return Optional.of(
        new Received(
            (String) message.messageId(),
            (int) message.deliveryCount() + 1,
            Body.of(type, bytes, headers)));
  }

  @Override
  public void settle(RestQueue queue, Outcome outcome) throws ClientException {
    switch (outcome) {
      case ACK -> last.accept();
      case NACK -> last.modified(true, false);
      case PARK -> last.reject("test:refused", "Not for us");
      case RELEASE -> last.release();
    }
    last.receiver().close();
  }

  @Override
  public void close() {
    connection.close();
    client.close();
  }
}
