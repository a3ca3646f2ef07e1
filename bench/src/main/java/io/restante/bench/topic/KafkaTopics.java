package io.restante.bench.topic;

import io.restante.bench.Client;
import io.restante.bench.Texts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Apache Kafka in the comparison: one broker, and topics with one partition.
 *
 * <p>By default, Kafka confirms an event before it is on disk, and relies on other brokers that
 * have it, too. The topic {@link #FLUSHED} flushes each event to disk before it is confirmed, as
 * Restante does.
 */
final class KafkaTopics implements AutoCloseable {
  /** The topic that flushes each event to disk before it confirms it. */
  static final String FLUSHED = "flushed";

  /** The topic with Kafka's default settings. */
  static final String UNFLUSHED = "unflushed";

  private static final String BROKERS = CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG;
  private static final Duration SHORT_POLL = Duration.ofMillis(100);
  private static final Duration POLL_LIMIT = Duration.ofSeconds(10);

  private final KafkaServer server;

  /** Starts the broker. */
  KafkaTopics(Path directory) {
    server = new KafkaServer(directory);
  }

  /** Waits until the broker has started, and creates the topics. */
  void awaitReady() {
    server.awaitPort();
    NewTopic flushed =
        new NewTopic(FLUSHED, 1, (short) 1)
            .configs(Map.of(TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG, "1"));
    NewTopic unflushed = new NewTopic(UNFLUSHED, 1, (short) 1);
    administer(admin -> admin.createTopics(List.of(flushed, unflushed)).all());
  }

  private void administer(Function<Admin, Future<?>> request) {
    try (Admin admin = Admin.create(Map.of(BROKERS, server.address()))) {
      await(request.apply(admin));
    }
  }

  private static void await(Future<?> answer) {
    try {
      answer.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the processor time that the broker has used. */
  Duration cpu() {
    return server.cpu();
  }

  /** Returns a client that publishes one event at a time, and waits for its confirmation. */
  Client publisher(String topic) {
    KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(
            Map.of(
                BROKERS,
                server.address(),
                ProducerConfig.ACKS_CONFIG,
                "all",
                ProducerConfig.LINGER_MS_CONFIG,
                0),
            new ByteArraySerializer(),
            new ByteArraySerializer());
    // Connects to the broker.
    producer.partitionsFor(topic);
    byte[] payload = Texts.ascii(TopicBench.PAYLOAD);
    return Client.of(
        () -> {
          await(producer.send(new ProducerRecord<>(topic, payload)));
          return 1;
        },
        producer::close);
  }

  /** Creates a topic, and publishes events in batches of one page. Returns its name. */
  String filled(int events) {
    String topic = UUID.randomUUID().toString();
    administer(admin -> admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all());
    byte[] payload = Texts.ascii(TopicBench.PAYLOAD);
    Map<String, Object> settings =
        Map.of(
            BROKERS,
            server.address(),
            ProducerConfig.BATCH_SIZE_CONFIG,
            128 << 10,
            ProducerConfig.LINGER_MS_CONFIG,
            1_000);
    try (var producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (int i = 1; i <= events; i++) {
        Future<?> sent = producer.send(new ProducerRecord<>(topic, payload));
        if (i % TopicBench.PAGE == 0) {
          producer.flush();
          await(sent);
        }
      }
    }
    return topic;
  }

  /**
   * Returns the consumers of a new share group, which stop after a number of events. Each has
   * already received one page, so joining the group is not measured.
   */
  List<Client> shareGroup(String topic, int consumers, int events) {
    String group = UUID.randomUUID().toString();
    var earliest =
        new AlterConfigOp(
            new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
    var resource = new ConfigResource(ConfigResource.Type.GROUP, group);
    administer(admin -> admin.incrementalAlterConfigs(Map.of(resource, List.of(earliest))).all());
    AtomicInteger left = new AtomicInteger(events);
    return Stream.generate(() -> shareConsumer(topic, group, left)).limit(consumers).toList();
  }

  private Client shareConsumer(String topic, String group, AtomicInteger left) {
    Map<String, Object> settings =
        Map.ofEntries(
            Map.entry(BROKERS, server.address()),
            Map.entry(ConsumerConfig.GROUP_ID_CONFIG, group),
            Map.entry(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, TopicBench.PAGE),
            Map.entry(ConsumerConfig.SHARE_ACKNOWLEDGEMENT_MODE_CONFIG, "explicit"));
    var consumer =
        new KafkaShareConsumer<>(
            settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    consumer.subscribe(List.of(topic));
    int first = receiveAndAck(consumer, POLL_LIMIT.multipliedBy(3));
    if (first == 0) {
      throw new IllegalStateException("A new consumer got no events. Raise bench.stored.");
    }
    left.addAndGet(-first);
    return Client.of(
        () -> {
          int events = receiveAndAck(consumer, SHORT_POLL);
          return left.getAndAdd(-events) > 0 ? events : Client.NOTHING_LEFT;
        },
        consumer::close);
  }

  private static int receiveAndAck(KafkaShareConsumer<byte[], byte[]> consumer, Duration wait) {
    ConsumerRecords<byte[], byte[]> page = consumer.poll(wait);
    page.forEach(consumer::acknowledge);
    for (var failure : consumer.commitSync().values()) {
      if (failure.isPresent()) {
        throw failure.get();
      }
    }
    return page.count();
  }

  /**
   * Returns a client that reads pages of up to a hundred events without a group. It begins with the
   * first event, and does so again after the last one.
   */
  Client reader(String topic) {
    KafkaConsumer<byte[], byte[]> consumer =
        new KafkaConsumer<>(
            Map.of(
                BROKERS, server.address(), ConsumerConfig.MAX_POLL_RECORDS_CONFIG, TopicBench.PAGE),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer());
    List<TopicPartition> partitions = List.of(new TopicPartition(topic, 0));
    consumer.assign(partitions);
    consumer.seekToBeginning(partitions);
    long end = consumer.endOffsets(partitions).get(partitions.get(0));
    return new Client() {
      @Override
      public int work() {
        ConsumerRecords<byte[], byte[]> page = consumer.poll(POLL_LIMIT);
        for (ConsumerRecord<byte[], byte[]> event : page) {
          if (event.value().length != TopicBench.PAYLOAD.length()) {
            throw new IllegalStateException("A payload was cut.");
          }
        }
        if (consumer.position(partitions.get(0)) >= end) {
          consumer.seekToBeginning(partitions);
        }
        return page.count();
      }

      @Override
      public void close() {
        consumer.close();
      }
    };
  }

  @Override
  public void close() {
    server.close();
  }
}
