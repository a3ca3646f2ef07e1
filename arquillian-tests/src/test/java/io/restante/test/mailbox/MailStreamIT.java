package io.restante.test.mailbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.restante.client.RestanteClient;
import io.restante.client.error.RequestRejectedException;
import io.restante.client.request.MailStreamEnd;
import io.restante.mailbox.MailboxAddress;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.RawHttp;
import io.restante.test.harness.ServerLog;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Refusals;
import io.restante.test.webhook.EventStream;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The envelopes in the event stream of a mailbox, and the ways in which a stream ends. */
class MailStreamIT {
  private static final Duration LIMIT = Duration.ofSeconds(90);

  private final TestDomain domain = TestDomain.newDomain();
  private final RestMailbox mailbox = domain.mailbox(Map.of("maxEnvelopeBytes", 1 << 20));
  private final TestPrincipal receiver = domain.receiver();

  @AfterEach
  void endStreams() {
    domain.replaceGrants(receiver);
  }

  @Test
  void eachConnectionGetsThePendingEnvelopesAndThenNewOnes() {
    List<String> ids = IntStream.range(0, 70).mapToObj(i -> "m" + i).toList();
    mailbox.submitAll(ids.subList(0, 69));
    EventStream stream = open("content=true");
    stream.awaitEnvelopes(ids.subList(0, 69));

    mailbox.submit("m69").expect(201);

    stream.awaitEnvelopes(ids);
    assertThat(stream.values("event")).containsExactly("start");
    assertThat(mailbox.pull("limit=1").text()).contains(stream.values("data").get(1));
    mailbox.drain(68).expect(200);
    open("content=true").awaitEnvelopes(List.of("m68", "m69"));
  }

  @Test
  void pullSaysThatItsPositionIsBeyondTheEnd() {
    mailbox.submitAll(List.of("m1", "m2"));
    assertThat(mailbox.pull("after=2").json().has("beyondEnd")).isFalse();

    for (String query : List.of("after=3", "after=3&content=false", "after=" + Long.MAX_VALUE)) {
      assertThat(mailbox.pull(query).json().path("beyondEnd").asBoolean()).as(query).isTrue();
    }
  }

  @Test
  @Tag("slow")
  void replacedStreamsLearnWhyTheyEnd() {
    double before = ended("replaced");
    List<EventStream> older = List.of(open("content=true"), open("content=false"));

    EventStream newer = open("content=true&replace=true");

    older.forEach(stream -> assertThat(stream.awaitReason()).isEqualTo("REPLACED"));
    mailbox.submit("m1").expect(201);
    newer.awaitEnvelopes(List.of("m1"));
    assertThat(ended("replaced")).isEqualTo(before + 2);
    assertThat(Metrics.of("restante_streams_open")).isPositive();
    Refusals.require(
        receiver.client().get(mailbox.path() + "/events?replace=maybe"), 400, "VALIDATION_FAILED");
  }

  @Test
  @Tag("slow")
  void onlyAStreamWithANewParameterLearnsOfARemovedGrant() {
    EventStream plain = open("content=false");
    EventStream withContent = open("content=true");

    domain.replaceGrants(receiver);

    assertThat(withContent.awaitReason()).isEqualTo("REFUSED");
    plain.awaitEnd();
    assertThat(plain.values("data")).isEmpty();
  }

  @Test
  @Tag("slow")
  void streamLearnsThatItsTokenHasExpired() {
    Map<String, String> expiry = Map.of("expiresAt", TestServer.now().plusSeconds(60).toString());
    String token =
        domain.admin().post("/principals/" + receiver.id() + "/tokens", expiry).text("token");
    EventStream stream = EventStream.open(request("content=true"), token);

    TestServer.advanceClock(Duration.ofSeconds(61));

    assertThat(stream.awaitReason()).isEqualTo("UNAUTHENTICATED");
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void closedStreamsFreeTheirPlacesAndOpenOnesKeepThem(HttpClient.Version version)
      throws Exception {
    ServerLog log = ServerLog.fromNow();
    EventStream kept = open("content=true");
    HttpClient http = HttpClient.newBuilder().version(version).build();
    HttpRequest.Builder request =
        request("content=true").header("Authorization", "Bearer " + receiver.token());
    // The first request upgrades the connection.
    http.send(
        request.copy().uri(URI.create(TestServer.baseUri() + "/whoami")).build(),
        HttpResponse.BodyHandlers.discarding());

    for (int i = 0; i < 30; i++) {
      HttpResponse<InputStream> response =
          http.send(request.timeout(LIMIT).build(), HttpResponse.BodyHandlers.ofInputStream());
      try (InputStream body = response.body()) {
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.version()).isEqualTo(version);
        assertThat(
                new BufferedReader(new InputStreamReader(body, UTF_8))
                    .lines()
                    .anyMatch("data: {}"::equals))
            .isTrue();
      }
    }

    mailbox.submit("m1").expect(201);
    kept.awaitEnvelopes(List.of("m1"));
    assertThat(log.lines()).noneMatch(line -> line.contains("ERROR [io.undertow"));
  }

  @Test
  @Tag("slow")
  void streamOfAClientThatDoesNotReadEndsWithoutFurtherPages() {
    IntStream.range(0, 20).forEach(i -> mailbox.submit("m" + i, new byte[1 << 20]).expect(201));
    double before = ended("slow");
    try (LiveSettings settings = TestServer.settings();
        RawHttp stalled = RawHttp.connectSlowly(TestServer.baseUri())) {
      settings.set("restante.stream.write-timeout", "PT1S").apply();

      requestContent(stalled);

      await().atMost(LIMIT).until(() -> ended("slow") > before);
      assertThat(stalled.lines().filter(line -> line.contains("messageId")).count())
          .isBetween(1L, 16L);
    }
  }

  @Test
  @Tag("slow")
  void closedConnectionEndsAStalledStreamBeforeTheWriteTimeout() {
    IntStream.range(0, 9).forEach(i -> mailbox.submit("m" + i, new byte[1 << 20]).expect(201));
    try (LiveSettings settings = TestServer.settings();
        RawHttp stalled = RawHttp.connectSlowly(TestServer.baseUri())) {
      settings.set("restante.stream.write-timeout", "PT2M").apply();
      requestContent(stalled);
      assertThat(stalled.lines().anyMatch(line -> line.contains("messageId"))).isTrue();
      double before = ended("disconnected");

      stalled.cut();

      await().atMost(LIMIT).until(() -> ended("disconnected") > before);
    }
  }

  @Test
  @Tag("slow")
  void idleStreamCountsAsASeenReceiver() {
    open("content=false");
    await().atMost(LIMIT).until(() -> mailbox.get().json().has("receiverSeenAt"));
    Instant later = TestServer.now().plus(Duration.ofMinutes(10));

    TestServer.advanceClock(Duration.ofMinutes(11));

    await()
        .atMost(LIMIT)
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> Instant.parse(mailbox.get().text("receiverSeenAt")).isAfter(later));
  }

  @Test
  @Tag("slow")
  void javaClientReportsWhyItsStreamHasEnded() {
    mailbox.submit("m1").expect(201);
    MailboxAddress address = new MailboxAddress(domain.domain(), mailbox.name());
    try (RestanteClient client =
        RestanteClient.builder()
            .endpoint(TestServer.baseUri().toString())
            .token(receiver::token)
            .build()) {
      var mailboxes = client.mailboxes();
      List<MailStreamEnd> ends = new ArrayList<>();

      ends.add(
          mailboxes.stream(
              address, false, first -> ends.add(mailboxes.stream(address, true, again -> false))));

      assertThat(ends).containsExactly(MailStreamEnd.STOPPED, MailStreamEnd.REPLACED);
      assertThatThrownBy(
              () -> mailboxes.stream(address, true, first -> mailbox.delete(true).status() == 204))
          .isInstanceOf(RequestRejectedException.class);
    }
  }

  private void requestContent(RawHttp connection) {
    connection.send(
        "GET /restante/v1%s/events?content=true HTTP/1.0\r\nAuthorization: Bearer %s\r\n\r\n"
            .formatted(mailbox.path(), receiver.token()));
  }

  private static double ended(String cause) {
    return Metrics.of("restante_streams_ended_total\\{[^}]*cause=\"" + cause + "\"[^}]*}");
  }

  private EventStream open(String query) {
    EventStream stream = EventStream.open(request(query), receiver.token());
    assertThat(stream.status()).isEqualTo(200);
    return stream;
  }

  private HttpRequest.Builder request(String query) {
    return HttpRequest.newBuilder(
        URI.create(TestServer.baseUri() + mailbox.path() + "/events?" + query));
  }
}
