package io.restante.test.failover;

import static io.restante.test.harness.Program.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.client.RestanteClient;
import io.restante.mailbox.MailboxAddress;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.server.Ports;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.Program;
import io.restante.test.harness.ProgramBuilder;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import io.restante.topic.EventQuery;
import io.restante.topic.TopicAddress;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients that only wait, on a node of the server zip with its real timeouts. They connect
 * directly, and through HAProxy and nginx with the configurations of the manual. Each client
 * reports its messages and each loss of its connection.
 */
@Tag("system")
@OnOwnServer
class IdleClientsIT {
  /** Four addresses, two versions of HTTP, and three streams for each. */
  private static final int STREAMS = 4 * 2 * 3;

  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private final List<Program> scripts = new ArrayList<>();

  /** The reports of the clients in this JVM, each as "client: event". */
  private final List<String> reports = new CopyOnWriteArrayList<>();

  private final List<Receiver> receivers = new ArrayList<>();
  private final List<String> expected = new ArrayList<>();

  @TempDir Path directory;
  private ZipNode node;
  private SSLContext trust;
  private TestDomain domain;
  private TestPrincipal principal;

  /**
   * @param send sends this client a message with an id
   */
  private record Receiver(String name, Consumer<String> send) {}

  /** A way to the REST API. */
  private record Route(String name, URI base) {
    static Route tls(String name, int port) {
      return new Route(name, URI.create("https://127.0.0.1:%d/restante/v1".formatted(port)));
    }

    String webSocket() {
      return base.resolve("amqp").toString().replaceFirst("http", "amqpws");
    }
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
  }

  @Test
  void eachClientGetsAMessageAfterFiveIdleMinutesWithoutReconnecting() throws Exception {
    int balancedAmqpPort = Ports.free();
    List<Route> routes = startServers(balancedAmqpPort);
    for (HttpClient.Version version : HttpClient.Version.values()) {
      for (Route route : routes) {
        awaitVersion(route, version);
        streamInJava(route, version);
      }
      streamInJavaScript(routes, version);
    }
    for (Route route : routes) {
      consume(route.name() + "-websocket", route.webSocket());
    }
    consume("node-tcp", "amqp://127.0.0.1:" + node.amqpPort);
    consume("node-tls-tcp", "amqps://127.0.0.1:" + node.amqpTlsPort);
    consume("haproxy-tcp", "amqps://127.0.0.1:" + balancedAmqpPort);
    sendToAll("first");

    requireSilenceFor(Duration.ofSeconds(110));
    // At its limit, the node probes all streams. Their last bytes are older than its read-timeout.
    RestMailbox oneMore = domain.mailbox().as(principal);
    assertThat(oneMore.caller().get(oneMore.path() + "/events").code())
        .isEqualTo("RESOURCE_EXHAUSTED");
    // This is longer than the timeouts of the proxies.
    requireSilenceFor(Duration.ofSeconds(190));

    sendToAll("second");
    assertThat(node.log().lines()).noneMatch(line -> line.contains(" ERROR "));
  }

  private List<Route> startServers(int balancedAmqpPort) throws Exception {
    node = closeLater(new ZipNode(directory));
    Page proxies = new Page("proxies.md");
    for (String host : List.of("node1.example", "node2.example")) {
      proxies.replace(host + ":8080", "127.0.0.1:" + node.httpPort);
      proxies.replace(host + ":5671", "127.0.0.1:" + node.amqpTlsPort);
    }
    proxies.replace("port 8443", "port " + node.httpsPort);
    proxies.replace("bind :5671", "bind 127.0.0.1:" + balancedAmqpPort);
    List<Integer> ports = List.of(node.httpPort, node.httpPort);
    Balancer balancer =
        closeLater(new Balancer(new Page(), directory, ports, proxies.block("HAProxy", 0)));
    trust = balancer.trust();
    int nginxPort = Ports.free();
    closeLater(Nginx.start(proxies, directory, nginxPort));
    node.start(
        Map.of(
            "RESTANTE_STREAM_MAXIMUM",
            Integer.toString(STREAMS),
            "RESTANTE_STREAM_MAXIMUM_PER_PRINCIPAL",
            "100"));
    patiently().ignoreExceptions().until(() -> node.admin().get("/whoami").status() == 200);
    domain = TestDomain.newDomain(node.admin());
    principal =
        domain.principal(
            domain.grant("mailbox:receive", "mailboxes/*"),
            domain.grant("topic:read", "topics/*"),
            domain.grant("queue:enqueue", "queues/*"),
            domain.grant("queue:consume", "queues/*"));
    return List.of(
        new Route("node", node.baseUri()),
        Route.tls("node-tls", node.httpsPort),
        new Route("haproxy", balancer.tlsBaseUri()),
        Route.tls("nginx", nginxPort));
  }

  /** Waits until the route serves. A client would silently fall back from HTTP/2. */
  private void awaitVersion(Route route, HttpClient.Version version) {
    HttpClient client = http(version).build();
    HttpRequest ready =
        HttpRequest.newBuilder(route.base().resolve("health/ready"))
            .timeout(Duration.ofSeconds(30))
            .build();
    HttpResponse<Void> response =
        patiently()
            .until(
                () -> client.send(ready, HttpResponse.BodyHandlers.discarding()),
                answer -> answer.statusCode() == 200);
    assertThat(response.version()).as(route.name()).isEqualTo(version);
  }

  /** Each stream has its own client, so that no other traffic keeps its connection open. */
  private void streamInJava(Route route, HttpClient.Version version) {
    String name = "java-%s-%s".formatted(route.name(), version);
    sendLargeMessage(client(route, version));

    RestanteClient device = client(route, version);
    MailboxAddress mailbox = new MailboxAddress(domain.domain(), mailboxOf(name).name());
    run(
        name,
        () -> device.mailboxes().stream(mailbox, true, mail -> report(name, mail.messageId())));

    String readerName = name + "-topic";
    RestanteClient reader = client(route, version);
    RestTopic topic = RestTopic.in(domain, Map.of());
    receivers.add(new Receiver(readerName, id -> topic.publish(id).expect(201)));
    TopicAddress address = new TopicAddress(domain.domain(), topic.name());
    run(
        readerName,
        () ->
            reader.topics().stream(
                address, EventQuery.after(0), event -> report(readerName, event.eventId())));
  }

  /** The message is above the default limit of nginx. */
  private void sendLargeMessage(RestanteClient client) {
    RestQueue queue = RestQueue.in(domain, Map.of("payloadLimitBytes", 2 << 20));
    String payload = '"' + "x".repeat(1_500_000) + '"';
    client
        .queues()
        .enqueue(
            OutgoingMessage.of(new QueueAddress(domain.domain(), queue.name()), "large", payload));
    assertThat(queue.counter("storedMessages")).isOne();
  }

  private void streamInJavaScript(List<Route> routes, HttpClient.Version version) {
    ProgramBuilder command =
        Program.of("node", "../example/messenger/test/idle-devices.mjs", version.name());
    for (Route route : routes) {
      String name = "javascript-%s-%s".formatted(route.name(), version);
      command.arguments(mailboxOf(name).name() + "=" + route.base());
    }
    command.variable("DOMAIN", domain.domain());
    command.variable("TOKEN", principal.token());
    command.variable("NODE_EXTRA_CA_CERTS", directory + "/certificate.pem");
    scripts.add(closeLater(command.output(directory.resolve(version + ".log")).start()));
  }

  /** Connects twice. The second client asks for no heartbeats, so the node sends it nothing. */
  private void consume(String route, String uri) throws JMSException {
    for (int idleMillis : List.of(60_000, 0)) {
      String name = "amqp-%s-%d".formatted(route, idleMillis);
      RestQueue queue = RestQueue.in(domain, Map.of());
      receivers.add(
          new Receiver(
              name, id -> queue.enqueue(id, Map.of("headers", Map.of("label", id))).expect(201)));
      JmsConnectionFactory factory =
          new JmsConnectionFactory(
              "test", principal.token(), uri + "?amqp.idleTimeout=" + idleMillis);
      factory.setSslContext(trust);
      Connection connection = closeLater(factory.createConnection());
      connection.setExceptionListener(failure -> report(name, failure));
      Session session = connection.createSession();
      session
          .createConsumer(session.createQueue(queue.path()))
          .setMessageListener(message -> report(name, labelOf(message)));
      connection.start();
    }
  }

  private static Object labelOf(Message message) {
    try {
      return message.getStringProperty("label");
    } catch (JMSException failure) {
      return failure;
    }
  }

  private RestMailbox mailboxOf(String client) {
    RestMailbox mailbox = domain.mailboxNamed(client);
    mailbox.put(Map.of()).expect(201);
    receivers.add(new Receiver(client, id -> mailbox.submit(id).expect(201)));
    return mailbox;
  }

  private void sendToAll(String id) {
    for (Receiver receiver : receivers) {
      receiver.send().accept(id);
      expected.add(receiver.name() + ": " + id);
    }
    requireReportsAfter(Duration.ofMinutes(1), all -> all.size() >= expected.size());
  }

  private void requireSilenceFor(Duration time) {
    requireReportsAfter(time, all -> all.size() > expected.size());
  }

  /** Waits until the time is over or the condition is true, and then compares the reports. */
  private void requireReportsAfter(Duration time, Predicate<List<String>> condition) {
    long end = System.nanoTime() + time.toNanos();
    await()
        .dontCatchUncaughtExceptions()
        .pollInterval(Duration.ofSeconds(1))
        .atMost(time.plusMinutes(1))
        .until(() -> System.nanoTime() - end > 0 || condition.test(allReports()));
    assertThat(allReports()).containsExactlyInAnyOrderElementsOf(expected);
  }

  private List<String> allReports() {
    return Stream.concat(
            reports.stream(), scripts.stream().flatMap(script -> script.output().lines()))
        .toList();
  }

  /** Runs a stream on its own thread, and reports its end. */
  private void run(String name, Supplier<?> stream) {
    var unused =
        CompletableFuture.supplyAsync(stream, task -> new Thread(task, name).start())
            .whenComplete((end, failure) -> report(name, "ended with " + end + ", " + failure));
  }

  private boolean report(String client, Object event) {
    return reports.add(client + ": " + event);
  }

  private RestanteClient client(Route route, HttpClient.Version version) {
    return closeLater(
        RestanteClient.builder()
            .endpoint(route.base().toString())
            .token(principal::token)
            .http(http(version))
            .build());
  }

  private HttpClient.Builder http(HttpClient.Version version) {
    return HttpClient.newBuilder().version(version).sslContext(trust);
  }

  private <T extends AutoCloseable> T closeLater(T resource) {
    opened.push(resource);
    return resource;
  }
}
