package io.restante.test.durability;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.mcp.RawMcp;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.topic.RestTopic;
import io.restante.test.webhook.EventStream;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.awaitility.Awaitility;

/** The resources of {@link SlowDiskServlet} in a new domain, and each way to learn of an item. */
final class SlowDiskReaders {
  private static final int WAIT_SECONDS = 15;
  private static final int MAX_RETRIES = 5;

  private final OwnServer own;
  private final TestDomain domain;
  private final TestPrincipal caller;
  private final String root;
  private JMSContext ofConsumer;
  private JMSContext ofBrowser;

  SlowDiskReaders(OwnServer own) {
    this.own = own;
    domain = TestDomain.newDomain(own.admin(0));
    root = "/domains/" + domain.domain();
    for (String name : SlowDiskServlet.NAMES) {
      RestMailbox.named(domain, name).put(Map.of()).expect(201);
      RestTopic.named(domain, name).put(Map.of()).expect(201);
      RestQueue.named(domain, name).put(Map.of()).expect(201);
      RestCollection.named(domain, name).put(Map.of()).expect(201);
    }
    group().put(Map.of()).expect(201);
    // The reads of an administrator are audited, so they would wait for the disk in any case.
    caller =
        domain.principalWith(
            ("mailbox:submit mailbox:receive mailbox:manage queue:enqueue queue:consume"
                    + " queue:inspect queue:read topic:publish topic:read group:consume"
                    + " record:read record:write")
                .split(" "));
  }

  /** The readers that look for one item at the same time. */
  record Search(Set<String> all, Set<String> successful, CompletableFuture<Void> end) {}

  /** Connects over AMQP, which writes. So it must precede each search, and a stall of the disk. */
  void connect() {
    String uri = "amqpws://127.0.0.1:%d/restante/amqp".formatted(own.node(0).httpPort());
    JmsConnectionFactory factory = new JmsConnectionFactory("test", caller.token(), uri);
    // The sessions acknowledge nothing, so other readers still find the envelopes.
    ofConsumer = factory.createContext(JMSContext.CLIENT_ACKNOWLEDGE);
    ofBrowser = factory.createContext(JMSContext.CLIENT_ACKNOWLEDGE);
    ofConsumer.start();
    ofBrowser.start();
  }

  /** Starts all readers. One that fails has not found the item. */
  Search search(String id) {
    Map<String, Callable<Boolean>> readers = new TreeMap<>();
    addReads(readers, id);
    addRepeatedWrites(readers, id);
    addReceives(readers, id);
    Set<String> successful = ConcurrentHashMap.newKeySet();
    CompletableFuture<?>[] running =
        readers.keySet().stream()
            .map(
                name ->
                    CompletableFuture.runAsync(
                        () -> {
                          if (finds(name, readers.get(name))) {
                            successful.add(name);
                          }
                        },
                        task -> new Thread(task).start()))
            .toArray(CompletableFuture<?>[]::new);
    return new Search(
        new TreeSet<>(readers.keySet()), successful, CompletableFuture.allOf(running));
  }

  private static boolean finds(String name, Callable<Boolean> reader) {
    try {
      return reader.call();
    } catch (Exception failure) {
      System.out.println("The reader '" + name + "' has failed: " + failure);
      return false;
    }
  }

  private void addReads(Map<String, Callable<Boolean>> readers, String id) {
    for (String path :
        List.of(
            "/mailboxes/read/envelopes",
            "/mailboxes/read/envelopes?waitSeconds=10",
            "/mailboxes/read/envelopes?content=false",
            "/mailboxes/read/envelopes?sender=" + caller.id(),
            "/topics/read/events",
            "/topics/read/events?waitSeconds=10",
            "/queues/read/messages",
            "/queues/read/messages/" + id,
            "/collections/read/records")) {
      readers.put(path, () -> shows(getPatiently(path), id));
    }
    readers.put("record", () -> get("/collections/read/records/" + id).status() == 200);
    readers.put("mailbox stream", () -> streams("/mailboxes/read/events?content=true", id));
    readers.put("topic stream", () -> streams("/topics/read/stream?after=0", id));
    readers.put("AMQP mailbox", () -> consumes("/mailboxes/read", id));
    readers.put("AMQP browser", () -> browses(id));
    RawMcp mcp = new RawMcp(caller.client());
    String events = RawMcp.in(domain.domain(), "'topic': 'read'");
    readers.put("MCP events", () -> shows(mcp.send("read_events", events), id));
    String messages = RawMcp.in(domain.domain(), "'kind': 'message', 'queue': 'read'");
    readers.put("MCP messages", () -> shows(mcp.send("list_messages", messages), id));
    for (String call : List.of("/pull", "/read", "/read-in-transaction", "/get", "/claim")) {
      readers.put("bean " + call, () -> shows(bean(call, id), id));
    }
  }

  /** None of these writes changes a row. A conflict tells of the item, too. */
  private void addRepeatedWrites(Map<String, Callable<Boolean>> readers, String id) {
    RestMailbox mailbox = RestMailbox.named(domain, "repeated").as(caller);
    readers.put("duplicate envelope", () -> isRepetition(mailbox.submit(id, new byte[1])));
    RestTopic topic = RestTopic.named(domain, "repeated").as(caller);
    readers.put("duplicate event", () -> isRepetition(topic.publish(id)));
    RestQueue queue = RestQueue.named(domain, "repeated").as(caller);
    readers.put("duplicate message", () -> isRepetition(queue.enqueue(id)));
    RestCollection collection = RestCollection.named(domain, "repeated").as(caller).ifAbsent();
    readers.put("revision conflict", () -> isRepetition(collection.write(id, 1)));
    readers.put("bean duplicate", () -> shows(bean("/duplicate", id), id));
    readers.put("bean conflict", () -> isRepetition(bean("/conflict", id)));
  }

  private void addReceives(Map<String, Callable<Boolean>> readers, String id) {
    RestQueue queue = RestQueue.named(domain, "received").as(caller);
    readers.put("queue receive", () -> shows(queue.receive(Map.of("maxMessages", 10)), id));
    readers.put("group receive", () -> shows(group().as(caller).receive(Map.of()), id));
    RestMailbox mailbox = RestMailbox.named(domain, "received").as(caller);
    readers.put("drain", () -> shows(mailbox.drain(10), id));
  }

  TestDomain domain() {
    return domain;
  }

  Reply get(String path) {
    return caller.client().get(root + path);
  }

  /** On a busy machine, the check of the caller after a read can be too slow, and fail. */
  private Reply getPatiently(String path) {
    Reply reply = get(path);
    for (int retries = 0; reply.status() == 503 && retries < MAX_RETRIES; retries++) {
      reply = get(path);
    }
    return reply;
  }

  Reply bean(String call, String id) {
    return RestClient.at(own.rootUri(0).resolve("/" + SlowDiskIT.APPLICATION))
        .get("%s?caller=%s&domain=%s&id=%s".formatted(call, caller.id(), domain.domain(), id));
  }

  private RestGroup group() {
    return RestGroup.named(RestTopic.named(domain, "received"), "group");
  }

  private static boolean shows(Reply reply, String id) {
    return reply.status() == 200 && reply.text().contains(id);
  }

  private static boolean isRepetition(Reply reply) {
    return reply.status() == 200 || reply.status() == 409;
  }

  private boolean streams(String path, String id) {
    URI target = URI.create(own.baseUri(0) + root + path);
    try (EventStream stream = EventStream.open(HttpRequest.newBuilder(target), caller.token())) {
      Awaitility.await()
          .atMost(WAIT_SECONDS, SECONDS)
          .until(() -> stream.lines().toString().contains(id) || !stream.isOpen());
      return stream.lines().toString().contains(id);
    }
  }

  private boolean consumes(String path, String id) throws JMSException {
    try (JMSContext jms = ofConsumer) {
      JMSConsumer consumer = jms.createConsumer(jms.createQueue(root + path));
      Message next;
      do {
        next = consumer.receive(SECONDS.toMillis(WAIT_SECONDS));
      } while (next != null && !next.getJMSMessageID().contains(id));
      return next != null;
    }
  }

  private boolean browses(String id) throws JMSException {
    try (JMSContext jms = ofBrowser) {
      Enumeration<?> all =
          jms.createBrowser(jms.createQueue(root + "/queues/read")).getEnumeration();
      while (all.hasMoreElements()) {
        if (((Message) all.nextElement()).getJMSMessageID().contains(id)) {
          return true;
        }
      }
      return false;
    }
  }
}
