package io.restante.bench.queue;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.MessageProperties;
import io.restante.bench.Client;
import io.restante.bench.Texts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The message broker RabbitMQ in the comparison, with durable quorum queues, used over AMQP 0-9-1.
 *
 * <p>Each message is sent alone, and a send waits for the publisher confirm, which follows after
 * the message was flushed to disk. RabbitMQ does not answer acknowledgements. But a consumer has a
 * prefetch of 1, so it gets the next message only after the acknowledgement was flushed, too.
 */
final class RabbitMqQueues implements QueueSystem, AutoCloseable {
  private static final long CONFIRM_MILLIS = 30_000;
  private static final long RECEIVE_MILLIS = 500;
  private static final int DELIVERY_THREADS = 4;

  private final RabbitMqServer server;
  private final ExecutorService deliveryThreads = Executors.newFixedThreadPool(DELIVERY_THREADS);
  private final ConnectionFactory factory = new ConnectionFactory();

  /** Starts the server. */
  RabbitMqQueues(Path directory) {
    server = new RabbitMqServer(directory);
    factory.setHost("127.0.0.1");
    factory.setAutomaticRecoveryEnabled(false);
    factory.setSharedExecutor(deliveryThreads);
  }

  /** Waits until the server has started, and creates quorum queues. */
  void awaitReady(List<String> queues) {
    factory.setPort(server.awaitPort());
    make(queues, "quorum");
  }

  /** Creates durable queues of the type {@code quorum} or {@code classic}. */
  void make(List<String> queues, String type) {
    try (Connection connection = factory.newConnection();
        Channel channel = connection.createChannel()) {
      for (String queue : queues) {
        channel.queueDeclare(queue, true, false, false, Map.of("x-queue-type", type));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (TimeoutException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the processor time that the server has used. */
  Duration cpu() {
    return server.cpu();
  }

  @Override
  public QueueSession open(String queue) {
    return open(List.of(queue), 1);
  }

  /**
   * Opens a connection that stores each message in the next queue, and receives from that one.
   *
   * @param prefetch the greatest number of messages that it has received and not acknowledged
   */
  StreamSession open(List<String> queues, int prefetch) {
    try {
      return new AmqpSession(factory.newConnection(), queues, prefetch);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (TimeoutException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Returns a client that waits for the confirms of a batch of sends, and then receives a batch.
   */
  Client batchLife(String queue) {
    StreamSession session = open(List.of(queue), BATCH);
    byte[] body = Texts.ascii(TEXT);
    return Client.of(
        () -> {
          CompletableFuture.allOf(
                  Stream.generate(() -> session.send(body))
                      .limit(BATCH)
                      .toArray(CompletableFuture<?>[]::new))
              .orTimeout(CONFIRM_MILLIS, TimeUnit.MILLISECONDS)
              .join();
          return QueueClient.receiveAll(BATCH, left -> session.receiveAndAck(1));
        },
        session::close);
  }

  @Override
  public void close() {
    deliveryThreads.shutdownNow();
    server.close();
  }

  private static final class AmqpSession implements StreamSession {
    private final byte[] body = Texts.ascii(TEXT);
    private final BlockingQueue<Delivery> deliveries = new LinkedBlockingQueue<>();
    private final SortedMap<Long, CompletableFuture<Void>> unconfirmed =
        new ConcurrentSkipListMap<>();
    private final Connection connection;
    private final Channel channel;
    private final List<String> queues;
    private final Map<String, String> consumerTags = new HashMap<>();
    private int current;

    AmqpSession(Connection connection, List<String> queues, int prefetch) throws IOException {
      this.connection = connection;
      this.queues = queues;
      channel = connection.createChannel();
      channel.confirmSelect();
      channel.addConfirmListener(
          (tag, multiple) -> settle(tag, multiple, send -> send.complete(null)),
          (tag, multiple) ->
              settle(
                  tag,
                  multiple,
                  send ->
                      send.completeExceptionally(new IOException("RabbitMQ refused a message."))));
      channel.basicQos(prefetch);
    }

    private void settle(long tag, boolean multiple, Consumer<CompletableFuture<Void>> outcome) {
      Map<Long, CompletableFuture<Void>> settled = unconfirmed.subMap(multiple ? 0 : tag, tag + 1);
      settled.values().forEach(outcome);
      settled.clear();
    }

    @Override
    public CompletableFuture<Void> send(byte[] content) {
      CompletableFuture<Void> confirmed = new CompletableFuture<>();
      unconfirmed.put(channel.getNextPublishSeqNo(), confirmed);
      publish(content);
      return confirmed;
    }

    private void publish(byte[] content) {
      try {
        channel.basicPublish("", queues.get(current), MessageProperties.PERSISTENT_BASIC, content);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void enqueue() {
      current = (current + 1) % queues.size();
      publish(body);
      try {
        channel.waitForConfirmsOrDie(CONFIRM_MILLIS);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      } catch (TimeoutException e) {
        throw new IllegalStateException(e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException(e);
      }
    }

    @Override
    public Optional<byte[]> take() {
      try {
        String queue = queues.get(current);
        if (!consumerTags.containsKey(queue)) {
          consumerTags.put(
              queue,
              channel.basicConsume(
                  queue, false, (tag, delivery) -> deliveries.add(delivery), tag -> {}));
        }
        Delivery delivery = deliveries.poll(RECEIVE_MILLIS, TimeUnit.MILLISECONDS);
        if (delivery == null) {
          return Optional.empty();
        }
        channel.basicAck(delivery.getEnvelope().getDeliveryTag(), false);
        return Optional.of(delivery.getBody());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException(e);
      }
    }

    /** A close alone may drop the last acknowledgements, and their messages would come again. */
    @Override
    public void close() {
      try {
        for (String tag : consumerTags.values()) {
          channel.basicCancel(tag);
        }
        connection.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
