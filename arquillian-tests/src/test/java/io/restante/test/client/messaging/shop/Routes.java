package io.restante.test.client.messaging.shop;

import io.restante.client.worker.DeadLetterException;
import io.restante.client.worker.ReceivedMessage;
import io.restante.messaging.RestanteConnector;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;

/** The channels that the README does not show. */
@ApplicationScoped
public class Routes {
  @Inject OrderService orders;

  @Inject
  @Connector("restante")
  RestanteConnector connector;

  @Inject
  @Channel("notices")
  Emitter<String> notices;

  @Incoming("placements")
  public void place(ReceivedMessage message) throws SQLException {
    orders.place(message.messageId(), message.payload());
  }

  @Incoming("news")
  public CompletionStage<Void> announce(String news) {
    return notices.send(news);
  }

  @Incoming("letters")
  @Outgoing("archive")
  public byte[] archive(byte[] letter) {
    return letter;
  }

  /** Parks its message, with the failing channels as the reason. */
  @Incoming("health")
  public void reportHealth(String question) {
    throw new DeadLetterException("failing:" + String.join(".", connector.failingChannels()));
  }

  @Incoming("late")
  public void ignore(String payload) {}

  /** Sends a message to the queue that its header names. */
  @Incoming("parcels")
  @Outgoing("forwarded")
  public OutgoingMessage forward(ReceivedMessage parcel) {
    return OutgoingMessage.of(
        QueueAddress.of(parcel.headers().get("to")), parcel.messageId(), parcel.payload());
  }
}
