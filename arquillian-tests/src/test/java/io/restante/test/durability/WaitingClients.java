package io.restante.test.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RawHttp;
import io.restante.test.harness.ServerLog;
import io.restante.test.topic.RestTopic;
import io.restante.test.webhook.EventStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Streams and long polls on {@link FaultServer} whose clients wait, read nothing, or are gone. */
final class WaitingClients implements AutoCloseable {

  /** These events have 8 MiB, which is more than the buffers of a connection take. */
  private static final int EVENTS = 32;

  private static final String LOG_TIME = "yyyy-MM-dd HH:mm:ss,SSS";

  /** Undertow does not call RESTEasy for a connection that was closed at the wrong moment. */
  private static final String NEVER_WRITABLE =
      """
      RULE connections never become writable
      CLASS org.jboss.resteasy.plugins.server.servlet.HttpServletResponseWrapper$DeferredOutputStream
      METHOD onWritePossible()
      AT ENTRY
      IF TRUE
      DO return
      ENDRULE
      """;

  private final List<RawHttp> connections = new ArrayList<>();
  private final OwnServer own;
  private final TestPrincipal reader;

  WaitingClients(OwnServer own) {
    this.own = own;
    TestDomain domain = TestDomain.newDomain(own.admin(0));
    reader =
        domain.principal(
            domain.grant("topic:read", "topics/*"), domain.grant("mailbox:receive", "mailboxes/*"));
    RestTopic topic = RestTopic.in(domain, Map.of());
    for (int i = 0; i < EVENTS; i++) {
      topic.publishBytes("e" + i, 262_144).expect(201);
    }

    String all = topic.path() + "/stream";
    stream(all);
    RawHttp abandoned = stream(all);
    // The two slow streams fill their buffers while this one reads all events.
    try (EventStream fast =
        EventStream.open(
            HttpRequest.newBuilder(URI.create(own.baseUri(0) + all)), reader.token())) {
      fast.awaitId(EVENTS);
    }
    abandoned.cut();

    String poll = topic.path() + "/events?waitSeconds=25&after=" + EVENTS;
    get(poll);
    get(poll).close();
    for (String idle : List.of(all + "?after=" + EVENTS, domain.mailbox().path() + "/events")) {
      stream(idle);
      stream(idle).close();
      stream(idle).cut();
    }
  }

  /**
   * Stops the node. Returns the time from the first line of the stop in its log to the end of the
   * undeployment. The end of the JVM, which Restante does not control, comes later.
   */
  Duration stopNode() {
    FaultServer.rules().add(NEVER_WRITABLE);
    ServerLog log = ServerLog.fromNow(own);
    own.node(0).stop();

    List<String> lines = log.lines();
    Duration undeployment =
        Duration.between(
            timeOf(lines, "Suspending server"), timeOf(lines, "Stopped deployment restante.ear"));
    System.out.printf(
        "The undeployment took %d ms, and the whole stop %d ms.%n",
        undeployment.toMillis(), log.age().toMillis());
    return undeployment;
  }

  @Override
  public void close() {
    connections.forEach(RawHttp::close);
  }

  private static LocalDateTime timeOf(List<String> lines, String text) {
    String line =
        lines.stream()
            .filter(each -> each.contains(text))
            .findFirst()
            .orElseThrow(() -> new AssertionError("The log of the stop lacks: " + text));
    return LocalDateTime.parse(
        line.substring(0, LOG_TIME.length()), DateTimeFormatter.ofPattern(LOG_TIME));
  }

  private RawHttp stream(String path) {
    RawHttp http = get(path);
    assertThat(http.readStatus()).isEqualTo(200);
    return http;
  }

  private RawHttp get(String path) {
    URI base = own.baseUri(0);
    RawHttp http = RawHttp.connectSlowly(base);
    connections.add(http);
    return http.send(
        "GET %s%s HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\n\r\n"
            .formatted(base.getPath(), path, reader.token()));
  }
}
