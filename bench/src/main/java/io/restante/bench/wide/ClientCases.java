package io.restante.bench.wide;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.client.RestanteClient;
import io.restante.client.outbox.Outbox;
import io.restante.client.request.AtomicCommand;
import io.restante.client.request.DeviceRequests;
import io.restante.client.request.Enrolment;
import io.restante.client.request.ItemResult;
import io.restante.client.request.MailboxRequests;
import io.restante.client.request.QueueRequests;
import io.restante.client.request.RecordRequests;
import io.restante.client.request.TopicRequests;
import io.restante.client.session.SecureMessage;
import io.restante.client.session.SecureMessageClient;
import io.restante.client.session.key.StorageKeys;
import io.restante.client.worker.MailboxWorkerBuilder;
import io.restante.client.worker.ReaderBuilder;
import io.restante.client.worker.ReceivedEvent;
import io.restante.client.worker.ReceivedMessage;
import io.restante.client.worker.Worker;
import io.restante.client.worker.WorkerBuilder;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.record.CollectionAddress;
import io.restante.record.RecordAddress;
import io.restante.record.WriteOptions;
import io.restante.testkit.ModelProtocol;
import io.restante.topic.GroupAddress;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** The cases of the Java client and of the sessions client. */
final class ClientCases {
  private ClientCases() {}

  private static RestanteClient client(CaseTrial trial) {
    return trial.open(trial.servers().client());
  }

  private static QueueAddress queue(CaseTrial trial) {
    return new QueueAddress(trial.domain(), "q");
  }

  private static TopicAddress topic(CaseTrial trial) {
    return new TopicAddress(trial.domain(), "t");
  }

  private static MailboxAddress mailbox(CaseTrial trial) {
    return new MailboxAddress(trial.domain(), "m");
  }

  private static String payload(CaseTrial trial) {
    return '"' + trial.text() + '"';
  }

  private static OutgoingMessage message(CaseTrial trial, int index) {
    return OutgoingMessage.of(queue(trial), "n" + index, payload(trial));
  }

  private static RecordAddress record(CaseTrial trial, String key) {
    return new CollectionAddress(trial.domain(), "c").record(key);
  }

  private static <T, R> void timeBatches(
      CaseTrial trial, IntFunction<T> item, Function<List<T>, List<ItemResult<R>>> request) {
    trial.time(
        () -> trial.batches(item, items -> request.apply(items).forEach(ItemResult::orThrow)));
  }

  /** Measures a worker from its start until it has handled all items, and has stopped. */
  private static void timeWorker(CaseTrial trial, int items, Function<Runnable, Worker> start) {
    AtomicInteger handled = new AtomicInteger();
    trial.time(
        items,
        () -> {
          try (Worker _ = start.apply(handled::incrementAndGet)) {
            trial.await(() -> handled.get() >= items);
          }
        });
  }

  static void send(CaseTrial trial) {
    QueueCases.create(trial);
    QueueRequests queues = client(trial).queues();
    timeBatches(trial, i -> message(trial, i), batch -> queues.enqueue(batch));
  }

  static void sendOne(CaseTrial trial) {
    QueueCases.create(trial);
    QueueRequests queues = client(trial).queues();
    trial.timeEach(i -> queues.enqueue(message(trial, i)));
  }

  static void work(CaseTrial trial) {
    QueueCases.fill(trial);
    WorkerBuilder<ReceivedMessage> worker = client(trial).worker(queue(trial));
    timeWorker(trial, trial.size(), done -> worker.handler(_ -> done.run()).start());
  }

  static void select(CaseTrial trial) {
    QueueCases.fill(trial);
    WorkerBuilder<ReceivedMessage> worker =
        client(trial).worker(queue(trial)).selector(MessageSource.SELECTOR);
    timeWorker(
        trial, MessageSource.matches(trial), done -> worker.handler(_ -> done.run()).start());
  }

  static void workWithCommands(CaseTrial trial) {
    QueueCases.fill(trial);
    RecordCases.create(trial);
    WorkerBuilder<ReceivedMessage> worker = client(trial).worker(queue(trial));
    timeWorker(
        trial,
        trial.size(),
        done ->
            worker
                .commandHandler(
                    message -> {
                      done.run();
                      return AtomicCommand.create()
                          .put(record(trial, message.messageId()), "1", WriteOptions.NONE);
                    })
                .start());
  }

  static void outbox(CaseTrial trial) {
    QueueCases.create(trial);
    Outbox outbox = trial.open(client(trial).outbox(trial.file("outbox.db")).start());
    trial.time(
        () -> {
          trial.each(i -> outbox.send(message(trial, i)));
          trial.await(QueueCases.QUEUE, "storedMessages", trial.size());
        });
  }

  static void publish(CaseTrial trial) {
    TopicCases.create(trial);
    TopicRequests topics = client(trial).topics();
    timeBatches(
        trial,
        i -> OutgoingEvent.of(topic(trial), "e" + i, "bench", "k", payload(trial)),
        batch -> topics.publish(batch));
  }

  static void read(CaseTrial trial) {
    TopicCases.fill(trial);
    ReaderBuilder reader = client(trial).reader(topic(trial));
    timeWorker(trial, trial.size(), done -> reader.handler(_ -> done.run()).start());
  }

  static void workInGroup(CaseTrial trial) {
    TopicCases.fill(trial);
    WorkerBuilder<ReceivedEvent> worker = client(trial).worker(new GroupAddress(topic(trial), "g"));
    timeWorker(trial, trial.size(), done -> worker.handler(_ -> done.run()).start());
  }

  static void submit(CaseTrial trial) {
    MailboxCases.create(trial);
    MailboxRequests mailboxes = client(trial).mailboxes();
    timeBatches(
        trial,
        i -> Submission.of(mailbox(trial), "m" + i, trial.text().getBytes(UTF_8)),
        batch -> mailboxes.submit(batch));
  }

  static void workInMailbox(CaseTrial trial) {
    MailboxCases.fill(trial);
    MailboxWorkerBuilder worker = client(trial).worker(mailbox(trial));
    timeWorker(trial, trial.size(), done -> worker.handler(_ -> done.run()).start());
  }

  static void enrol(CaseTrial trial) {
    DeviceRequests devices = client(trial).devices();
    timeBatches(
        trial,
        i -> Enrolment.of(new MailboxAddress(trial.domain(), "d" + i)).withToken(),
        batch -> devices.enrol(batch));
  }

  static void putRecords(CaseTrial trial) {
    RecordCases.create(trial);
    RecordRequests records = client(trial).records();
    trial.timeEach(i -> records.put(record(trial, "r" + i), payload(trial), WriteOptions.NONE));
  }

  /** Measures an encrypted message, from its send until its sender has the acknowledgement. */
  static void chat(CaseTrial trial) {
    Peer ann = peer(trial, "ann");
    Peer ben = peer(trial, "ben");
    trial.time(
        () -> {
          for (int i = 0; i < trial.size(); i++) {
            ann.client().send(ben.id(), trial.text().getBytes(UTF_8));
          }
          trial.await(() -> ann.client().pendingSent(null, 1, ben.id()).messages().isEmpty());
        });
  }

  private record Peer(String id, SecureMessageClient client) {}

  private static Peer peer(CaseTrial trial, String name) {
    Map<String, ?> device = Map.of("name", trial.domain() + name, "kind", "DEVICE");
    String id = trial.post("/principals", device).required("principalId").asText();
    trial.put("mailboxes/" + id, Map.of("acknowledgements", "FINALIZED"));
    List<?> grants =
        Stream.of("mailbox:receive", "mailbox:submit")
            .map(may -> Map.of("domain", trial.domain(), "capability", may, "resource", "*"))
            .toList();
    String principal = "/principals/" + id;
    trial.call("PUT", principal + "/grants", Map.of("grants", grants), Map.of("If-Match", "\"1\""));
    String token = trial.post(principal + "/tokens", Map.of()).required("token").asText();
    return new Peer(
        id,
        SecureMessageClient.builder(trial.open(trial.servers().client(token)))
            .domain(trial.domain())
            .protocol(new ModelProtocol())
            .store(trial.file(name + ".db"), StorageKeys.inMemory())
            .handler(SecureMessage::commit)
            .start());
  }
}
