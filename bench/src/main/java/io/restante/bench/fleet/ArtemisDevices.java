package io.restante.bench.fleet;

import io.restante.bench.ArtemisServer;
import io.restante.bench.Client;
import io.restante.bench.Load;
import io.restante.bench.RestSystem;
import io.restante.bench.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.client.ActiveMQClient;
import org.apache.activemq.artemis.api.core.client.ClientMessage;
import org.apache.activemq.artemis.api.core.client.ClientProducer;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.apache.activemq.artemis.api.core.client.ServerLocator;

/**
 * A durable queue, a login, a connection and a consumer for each device. Uses the core API without
 * producer credits, so that a send to a random queue needs no look-up and no request for credits.
 */
final class ArtemisDevices implements AutoCloseable {
  private static final String QUEUE = "jms.queue.bench.device-";
  private static final String ID = "id";

  private final byte[] body = Texts.ascii(Texts.random(RestSystem.BODY_BYTES));
  private final DeliveryTracker deliveries = new DeliveryTracker();
  private final List<Client> senders = new ArrayList<>();
  private final ServerLocator locator;
  private final int devices;

  ArtemisDevices(ArtemisServer server, int devices, int connections) {
    this.devices = devices;
    server.addUsers(
        IntStream.rangeClosed(0, devices)
            .boxed()
            .collect(Collectors.toMap(StoredDevices::mailbox, StoredDevices::token)));
    locator =
        server
            .connections(ActiveMQClient.DEFAULT_CONSUMER_WINDOW_SIZE, false)
            .getServerLocator()
            .setProducerWindowSize(-1);
    Load.untilDone(connections, i -> client(() -> consume(i, connections)));
    for (int i = 0; i < connections; i++) {
      senders.add(call(this::sender));
    }
  }

  /** Runs a {@linkplain DeliveryTracker#round round} of sends to random devices. */
  Load round(Function<IntFunction<Client>, Load> load) {
    return deliveries.round(() -> load.apply(senders::get));
  }

  private int consume(int first, int step) throws Exception {
    for (int device = first; device < devices; device += step) {
      ClientSession session = connect(device);
      session.createQueue(
          QueueConfiguration.of(QUEUE + device)
              .setRoutingType(RoutingType.ANYCAST)
              .setDurable(true));
      session.createConsumer(QUEUE + device).setMessageHandler(this::onMessage);
      session.start();
    }
    return Client.NOTHING_LEFT;
  }

  private void onMessage(ClientMessage message) {
    deliveries.received(message.getStringProperty(ID));
    call(message::acknowledge);
    deliveries.acknowledged(1);
  }

  private Client sender() throws Exception {
    ClientSession session = connect(devices);
    ClientProducer producer = session.createProducer();
    return client(
        () -> {
          ClientMessage message = session.createMessage(true).writeBodyBufferBytes(body);
          message.putStringProperty(ID, deliveries.begin());
          producer.send(QUEUE + ThreadLocalRandom.current().nextInt(devices), message);
          return 1;
        });
  }

  /**
   * Opens a connection that commits each send, and sends each acknowledgement at once. The senders
   * have the last user.
   */
  private ClientSession connect(int user) throws Exception {
    return locator
        .createSessionFactory()
        .createSession(
            StoredDevices.mailbox(user), StoredDevices.token(user), false, true, true, false, 0);
  }

  private static Client client(Callable<Integer> work) {
    return Client.of(() -> call(work), () -> {});
  }

  private static <T> T call(Callable<T> work) {
    try {
      return work.call();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    locator.close();
  }
}
