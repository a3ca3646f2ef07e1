package io.restante.test.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.server.Ports;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.proxy.TestCertificate;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import io.restante.test.webhook.EventStream;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients that only wait, on listeners whose timeouts are shorter than the time between two
 * heartbeats. A shared server may have such listeners.
 */
@OnFaultServer
class ListenerTimeoutsIT {
  private static final int TIMEOUT_MILLIS = 4_000;
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private final int httpPort = Ports.free();
  private final int httpsPort = Ports.free();
  private OwnServer server;
  private SSLContext trust;
  private TestDomain domain;
  private TestPrincipal receiver;

  /** One of the two listeners, with one version of HTTP. */
  private record Route(String origin, HttpClient.Version version) {
    HttpRequest.Builder request(String path) {
      return HttpRequest.newBuilder(URI.create(origin + "/restante/v1" + path));
    }
  }

  @BeforeEach
  void addListeners(@TempDir Path directory) throws Exception {
    server = FaultServer.running();
    TestCertificate certificate = TestCertificate.valid(directory, "localhost");
    trust = certificate.trust();
    ModelNode password = new ModelNode();
    password.get("clear-text").set(TestCertificate.PASSWORD);
    add(
        "subsystem/elytron/key-store/short",
        Map.of("path", certificate.keystore(), "type", "PKCS12", "credential-reference", password));
    add(
        "subsystem/elytron/key-manager/short",
        Map.of("key-store", "short", "credential-reference", password));
    add("subsystem/elytron/server-ssl-context/short", Map.of("key-manager", "short"));
    addListener("http", httpPort, "enabled", true);
    addListener("https", httpsPort, "ssl-context", "short");
    domain = TestDomain.newDomain(server.admin(0));
    receiver =
        domain.principal(
            domain.grant("mailbox:receive", "mailboxes/*"),
            domain.grant("topic:read", "topics/*"),
            domain.grant("queue:consume", "queues/*"));
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
  }

  @Test
  void streamsOutlastTheTimeoutsAlsoAfterAProbeAtTheLimit() throws Exception {
    closeLater(server.settings(0))
        .set("restante.stream.heartbeat", "PT5S")
        .set("restante.stream.maximum-per-principal", "8")
        .apply();
    RestTopic topic = RestTopic.in(domain, Map.of());
    List<RestMailbox> mailboxes = new ArrayList<>();
    List<EventStream> streams = new ArrayList<>();
    for (Route route : routes()) {
      RestMailbox mailbox = domain.mailbox();
      mailboxes.add(mailbox);
      streams.add(stream(route, mailbox.path() + "/events?content=true&replace=true"));
      streams.add(stream(route, topic.path() + "/stream"));
    }

    awaitNextHeartbeat(streams);
    Refusals.require(receiver.client().get(topic.path() + "/stream"), 429, "RESOURCE_EXHAUSTED");
    awaitNextHeartbeat(streams);

    mailboxes.forEach(mailbox -> mailbox.submit("late").expect(201));
    topic.publish("late").expect(201);
    await()
        .atMost(LIMIT)
        .untilAsserted(
            () -> assertThat(streams).allMatch(each -> each.lines().toString().contains("late")));
    assertThat(streams).allMatch(EventStream::isOpen);
  }

  @Test
  void longPollsAndAmqpOverWebSocketOutlastTheTimeouts() throws Exception {
    RestQueue queue = RestQueue.in(domain, Map.of());
    String uri = "amqpws://localhost:%d/restante/amqp?amqp.idleTimeout=0".formatted(httpPort);
    JMSContext jms =
        closeLater(new JmsConnectionFactory("test", receiver.token(), uri).createContext());
    JMSConsumer consumer = jms.createConsumer(jms.createQueue(queue.path()));
    String receive = RestQueue.in(domain, Map.of()).path() + "/receive";
    String pull = domain.mailbox().path() + "/envelopes?waitSeconds=6";
    List<CompletableFuture<HttpResponse<String>>> polls = new ArrayList<>();
    for (Route route : routes()) {
      // Without a length, the body is read in chunks.
      HttpRequest.BodyPublisher body =
          BodyPublishers.fromPublisher(BodyPublishers.ofString("{\"waitSeconds\":6}"));
      polls.add(sendAsSecond(route, route.request(receive).POST(body)));
      polls.add(sendAsSecond(route, route.request(pull)));
    }

    for (CompletableFuture<HttpResponse<String>> poll : polls) {
      assertThat(poll)
          .succeedsWithin(LIMIT)
          .matches(response -> response.statusCode() == 200 && response.body().contains("[]"));
    }
    queue.enqueue("late").expect(201);
    assertThat(consumer.receive(LIMIT.toMillis())).isNotNull();
  }

  private static void awaitNextHeartbeat(List<EventStream> streams) {
    List<Long> before = streams.stream().map(EventStream::signsOfLife).toList();
    for (int i = 0; i < streams.size(); i++) {
      EventStream stream = streams.get(i);
      // The greeting is the first sign of life.
      long seen = Math.max(1, before.get(i));
      await().atMost(LIMIT).until(() -> stream.signsOfLife() > seen || !stream.isOpen());
      assertThat(stream.isOpen()).as("%s is open", stream.response()).isTrue();
    }
  }

  private List<Route> routes() {
    List<Route> routes = new ArrayList<>();
    for (HttpClient.Version version : HttpClient.Version.values()) {
      routes.add(new Route("http://localhost:" + httpPort, version));
      routes.add(new Route("https://localhost:" + httpsPort, version));
    }
    return routes;
  }

  private EventStream stream(Route route, String path) {
    EventStream stream =
        closeLater(EventStream.open(client(route), route.request(path), receiver.token()));
    assertThat(stream.status()).isEqualTo(200);
    assertThat(stream.response().version()).isEqualTo(route.version());
    return stream;
  }

  /** The first response of a connection starts its write timer. */
  private CompletableFuture<HttpResponse<String>> sendAsSecond(
      Route route, HttpRequest.Builder request) throws Exception {
    HttpClient client = client(route);
    client.send(route.request("/whoami").timeout(LIMIT).build(), BodyHandlers.discarding());
    request.header("Authorization", "Bearer " + receiver.token());
    request.header("Content-Type", "application/json");
    return client.sendAsync(request.build(), BodyHandlers.ofString());
  }

  private HttpClient client(Route route) {
    return HttpClient.newBuilder().version(route.version()).sslContext(trust).build();
  }

  private void addListener(String scheme, int port, String attribute, Object value) {
    String name = "short-" + scheme;
    add(
        "socket-binding-group/standard-sockets/socket-binding/" + name,
        Map.of("port", port, "fixed-port", true));
    add(
        "subsystem/undertow/server/default-server/%s-listener/%s".formatted(scheme, name),
        Map.ofEntries(
            Map.entry("socket-binding", name),
            Map.entry("enable-http2", true),
            Map.entry("read-timeout", TIMEOUT_MILLIS),
            Map.entry("write-timeout", TIMEOUT_MILLIS),
            Map.entry(attribute, value)));
  }

  /** Adds a resource to the server until the test ends. */
  private void add(String address, Map<String, ?> attributes) {
    ModelNode add = Management.operation("add", address.split("/"));
    attributes.forEach(
        (name, value) ->
            add.get(name)
                .set(value instanceof ModelNode node ? node : new ModelNode(value.toString())));
    server.management(0).execute(add);
    ModelNode remove = Management.operation("remove", address.split("/"));
    remove.get("operation-headers", "allow-resource-service-restart").set(true);
    opened.push(() -> server.management(0).execute(remove));
  }

  private <T extends AutoCloseable> T closeLater(T resource) {
    opened.push(resource);
    return resource;
  }
}
