package io.restante.test.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.request.Refusals;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MailEventsIT {

  private final List<EventStream> streams = new ArrayList<>();
  private final LiveSettings settings = TestServer.settings();
  private TestDomain domain;
  private RestMailbox mailbox;
  private TestPrincipal receiver;

  @BeforeEach
  void createMailbox() {
    settings.set("restante.stream.heartbeat", "PT1S").apply();
    domain = TestDomain.newDomain();
    mailbox = domain.mailbox();
    receiver = domain.receiver();
  }

  @AfterEach
  void close() {
    streams.forEach(EventStream::close);
    settings.close();
  }

  @Test
  void submitSendsAnEventWithoutContent() {
    EventStream stream = open(mailbox);
    await().atMost(Duration.ofSeconds(20)).until(() -> stream.signsOfLife() > 0);
    assertThat(stream.response().headers().firstValue("Content-Type").orElseThrow())
        .startsWith("text/event-stream");
    assertThat(stream.response().headers().firstValue("Cache-Control"))
        .hasValue("no-store, no-transform");

    mailbox.submit("m1").expect(201);

    stream.awaitMails(1);
    assertThat(stream.lines()).contains("retry: 3000", "event: mail", "data: {}");
    assertThat(stream.lines()).noneMatch(line -> line.contains("m1"));
  }

  @Test
  void streamOfANonEmptyMailboxBeginsWithAnEvent() {
    mailbox.submit("m1").expect(201);

    open(mailbox).awaitMails(1);
  }

  @Test
  @Tag("slow")
  void eachSubmitSendsOneEventAndHeartbeatsSendNone() {
    EventStream stream = open(mailbox);
    await().atMost(Duration.ofSeconds(20)).until(() -> stream.signsOfLife() > 2);
    assertThat(stream.mails()).isZero();

    mailbox.submit("m1").expect(201);
    stream.awaitMails(1);
    mailbox.submit("m2").expect(201);
    stream.awaitMails(2);
    long signs = stream.signsOfLife();
    await().atMost(Duration.ofSeconds(20)).until(() -> stream.signsOfLife() > signs + 1);

    assertThat(stream.mails()).isEqualTo(2);
  }

  @Test
  void streamEndsWhenTheTokenIsRevoked() {
    EventStream stream = open(mailbox);

    domain
        .admin()
        .delete("/principals/" + receiver.id() + "/tokens/" + receiver.tokenId())
        .expect(204);

    stream.awaitEnd();
  }

  @Test
  @Tag("slow")
  void streamEndsWhenTheTokenExpires() {
    Map<String, String> expiry = Map.of("expiresAt", TestServer.now().plusSeconds(60).toString());
    String token =
        domain.admin().post("/principals/" + receiver.id() + "/tokens", expiry).text("token");
    EventStream stream = EventStream.open(TestServer.baseUri(), mailbox.path(), token);
    streams.add(stream);
    await().atMost(Duration.ofSeconds(20)).until(() -> stream.signsOfLife() > 2);

    TestServer.advanceClock(Duration.ofSeconds(61));

    stream.awaitEnd();
    assertThat(stream.mails()).isZero();
  }

  @Test
  @Tag("slow")
  void idleStreamCountsAsAUseOfItsToken() {
    EventStream stream = open(mailbox);
    await().atMost(Duration.ofSeconds(20)).until(() -> stream.signsOfLife() > 2);
    Instant opened = TestServer.now();
    String tokens = "/principals/" + receiver.id() + "/tokens";

    TestServer.advanceClock(Duration.ofDays(1));

    await()
        .atMost(Duration.ofSeconds(90))
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(
            () ->
                assertThat(domain.admin().get(tokens).json().findValuesAsText("lastUsedAt"))
                    .anyMatch(day -> Instant.parse(day).isAfter(opened)));
    assertThat(stream.isOpen()).isTrue();
  }

  @Test
  void streamEndsWhenTheGrantIsRemoved() {
    EventStream stream = open(mailbox);

    domain.replaceGrants(receiver);

    stream.awaitEnd();
  }

  @Test
  void streamEndsWhenTheMailboxIsDeleted() {
    EventStream stream = open(mailbox);

    mailbox.delete(false).expect(204);

    stream.awaitEnd();
  }

  @Test
  void streamEndsWhenTheMailboxIsDeletedAndCreatedAgain() {
    EventStream stream = open(mailbox);

    mailbox.delete(false).expect(204);
    mailbox.put(Map.of()).expect(201);

    stream.awaitEnd();
    assertThat(stream.mails()).isZero();
  }

  @Test
  @Tag("slow")
  void streamAboveTheLimitOfAPrincipalIsRefusedUntilAnotherEnds() {
    settings.set("restante.stream.maximum-per-principal", "3").apply();
    for (int i = 0; i < 3; i++) {
      open(mailbox);
    }

    Reply refused = receiver.client().get(mailbox.path() + "/events");
    Refusals.require(refused, 429, "RESOURCE_EXHAUSTED");
    assertThat(refused.header("Retry-After")).isPresent();
    domain.receiver().client().get(mailbox.path() + "/events").expect(200);

    streams.get(0).close();
    await()
        .atMost(Duration.ofSeconds(20))
        .until(() -> receiver.client().get(mailbox.path() + "/events").status() == 200);
  }

  @Test
  @Tag("slow")
  void streamAboveTheLimitOfTheNodeIsRefused() {
    settings.set("restante.stream.maximum", "1").apply();
    // The server notices at the next heartbeat that other tests have closed their streams.
    await().atMost(Duration.ofSeconds(20)).until(() -> tryOpen(mailbox).status() == 200);

    Refusals.require(
        domain.receiver().client().get(mailbox.path() + "/events"), 429, "RESOURCE_EXHAUSTED");
    String overview = "/domains/" + domain.domain() + "/overview";
    assertThat(domain.admin().get(overview).json().path("findings").findValuesAsText("reason"))
        .contains("STREAMS_REFUSED");
    assertThat(Metrics.of("restante_streams_refused_total\\{[^}]*limit=\"node\"[^}]*}"))
        .isPositive();
    assertThat(Metrics.of("restante_streams_maximum")).isOne();

    settings.set("restante.stream.maximum", "100").apply();
    assertThat(domain.admin().get(overview).text()).doesNotContain("STREAMS_REFUSED");
  }

  @Test
  @Tag("slow")
  void hundredStreamsGetEventsAndDoNotBlockOtherRequests() {
    settings.set("restante.stream.maximum-per-principal", "100").apply();
    for (int i = 0; i < 100; i++) {
      open(mailbox);
    }
    RestMailbox other = domain.mailbox();
    for (int i = 0; i < 10; i++) {
      other.submit("m" + i).expect(201);
      other.drain(1).expect(200);
    }

    mailbox.submit("for-all").expect(201);

    streams.forEach(stream -> stream.awaitMails(1));
  }

  private EventStream open(RestMailbox watched) {
    EventStream stream = tryOpen(watched);
    assertThat(stream.status()).isEqualTo(200);
    return stream;
  }

  private EventStream tryOpen(RestMailbox watched) {
    EventStream stream = EventStream.open(TestServer.baseUri(), watched.path(), receiver.token());
    streams.add(stream);
    return stream;
  }
}
