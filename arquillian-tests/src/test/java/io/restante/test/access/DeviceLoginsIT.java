package io.restante.test.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.access.DeviceSubjects;
import io.restante.test.amqp.SocketPeer;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.mcp.RawMcp;
import io.restante.test.request.Refusals;
import io.restante.test.webhook.EventStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.qpid.proton.amqp.security.SaslCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** JWTs of devices at each entrance: the device claim, expired tokens, and missing keys. */
@Tag("slow")
class DeviceLoginsIT {
  private static final String REDIRECT = "http://127.0.0.1/restante/operator/";
  private static final int BURST = 4;

  @TempDir private Path directory;

  private final TestDomain domain = TestDomain.newDomain();
  private final RestMailbox mailbox = domain.mailbox();
  private final String user = TestDomain.unique("user");
  private final LiveSettings settings = TestServer.settings();
  private SignInProvider provider;

  @BeforeEach
  void introduce() throws IOException {
    provider = new SignInProvider(directory, user);
    settings.set("restante.jwt.device-claim", "device").set("restante.mcp", "read").apply();
  }

  @AfterEach
  void forget() {
    provider.close();
    settings.close();
  }

  @Test
  void devicesOfAUserAreDifferentSendersAndReceivers() {
    bind(domain.principalWith("mailbox:submit", "mailbox:receive"), subject("phone")).expect(200);
    bind(domain.sender(), subject("2")).expect(200);
    RestMailbox ofPhone = mailbox.as(RestClient.as(valid("phone")));
    RestMailbox ofTablet = mailbox.as(RestClient.as(valid(2)));

    ofPhone.submit("m1").expect(201);
    ofTablet.submit("m1").expect(201);

    assertThat(ofPhone.pendingIds()).containsExactly("m1", "m1");
    ofTablet.pull("").expect(403);
  }

  @Test
  void tokensWithAndWithoutTheClaimNeverShareAPrincipal() {
    TestPrincipal person = domain.principal();
    bind(person, user).expect(200);
    bind(domain.principal(), subject("phone")).expect(200);
    String phone = valid("phone");
    String lookalike = provider.token(Map.of("sub", subject("phone")));

    assertThat(whoami(provider.token(Map.of())).text("principalId")).isEqualTo(person.id());
    assertThat(whoami(phone).expect(200).text("principalId")).isNotEqualTo(person.id());
    whoami(valid("unknown")).expect(401);
    whoami(lookalike).expect(401);
  }

  @Test
  void withoutTheSettingOnlySubCountsAndNoFormIsReserved() {
    settings.close();
    String sub = subject("a") + "/restante-device:";

    bind(domain.principal(), sub).expect(200);

    whoami(provider.token(Map.of("sub", sub, "device", "phone"))).expect(200);
  }

  @Test
  void subjectThatNoTokenCanHaveIsRefused() {
    TestPrincipal principal = domain.principal();

    for (String subject :
        List.of("a/restante-device:", "/restante-device:b", subject("a") + "/restante-device:b")) {
      Refusals.requireInvalid(bind(principal, subject), "subject");
    }
  }

  @Test
  void deviceThatRepeatsAnExpiredTokenLimitsOnlyItsExpiredTokens() throws IOException {
    bind(domain.receiver(), subject("phone")).expect(200);
    limitFailedLogins();
    String expired = token("phone", -60);
    double limited = limited("expired");

    assertThat(statuses(expired)).containsOnly(401);
    assertThat(amqpLogin(expired)).isEqualTo(SaslCode.AUTH);
    assertThat(statuses(token("phone", -90))).containsOnly(429);
    assertThat(amqpLogin(expired)).isEqualTo(SaslCode.SYS_TEMP);

    assertThat(limited("expired")).isEqualTo(limited + BURST);
    whoami(token("tablet", -60)).expect(401);
    requireNewTokensWork();
  }

  @Test
  void withoutKeysEachEntranceIsUnavailableAndNoLoginCountsAsFailed() throws IOException {
    bind(domain.receiver(), subject("phone")).expect(200);
    limitFailedLogins();
    String token = valid("phone");
    String refusals = "restante_amqp_refusals_total\\{[^}]*code=\"UNAVAILABLE\"[^}]*}";
    double before = Metrics.of(refusals);

    loseKeys();

    assertThat(statuses(token)).containsOnly(503);
    assertThat(amqpLogin(token)).isEqualTo(SaslCode.SYS_TEMP);
    assertThat(Metrics.of(refusals)).isEqualTo(before + 1);
    Reply refused = whoami(token);
    assertThat(refused.json().path("retryable").asBoolean()).isTrue();
    assertThat(refused.header("Retry-After")).hasValue("10");
    domain.principal().client().get("/whoami").expect(200);

    provider.moveKeysTo(directory.resolve("jwks.json"));
    requireNewTokensWork();
  }

  @Test
  void openStreamEndsAsUnavailableWithoutKeys() throws IOException {
    bind(domain.receiver(), subject("phone")).expect(200);
    URI events = URI.create(TestServer.baseUri() + mailbox.path() + "/events?content=true");

    try (EventStream stream = EventStream.open(HttpRequest.newBuilder(events), valid("phone"))) {
      assertThat(stream.status()).isEqualTo(200);
      loseKeys();
      mailbox.submit("too-late").expect(201);
      stream.awaitEnd();

      assertThat(String.join("\n", stream.lines()))
          .contains("UNAVAILABLE")
          .doesNotContain("UNAUTHENTICATED", "too-late");
    }
  }

  private void loseKeys() throws IOException {
    provider.moveKeysTo(Files.writeString(directory.resolve("damaged.json"), "damaged"));
  }

  private void limitFailedLogins() {
    for (String limit : List.of("unauthenticated", "expired")) {
      settings
          .set("restante.ratelimit." + limit + ".burst", Integer.toString(BURST))
          .set("restante.ratelimit." + limit + ".per-minute", "1");
    }
    // Fills the bucket of this address, which other tests have used.
    TestServer.passTime(Duration.ofMinutes(BURST));
  }

  /** Each token is new to the node, because a known one passes the limit of its address. */
  private void requireNewTokensWork() throws IOException {
    assertThat(statuses(valid("phone"))).containsOnly(200);
    assertThat(amqpLogin(valid("phone"))).isEqualTo(SaslCode.OK);
    String code = provider.code("verifier", REDIRECT);
    RestClient.anonymous()
        .post(
            "/operator/sign-in",
            Map.of("code", code, "codeVerifier", "verifier", "redirectUri", REDIRECT))
        .expect(200);
  }

  /** Returns the statuses of a REST request, of an MCP request and of a new stream. */
  private List<Integer> statuses(String token) {
    try (EventStream stream = EventStream.open(TestServer.baseUri(), mailbox.path(), token)) {
      return List.of(
          whoami(token).status(),
          new RawMcp(RestClient.as(token)).request("tools/list").status(),
          stream.status());
    }
  }

  private static SaslCode amqpLogin(String token) throws IOException {
    try (SocketPeer peer = new SocketPeer()) {
      return peer.logIn("PLAIN", "\0device\0" + token);
    }
  }

  private static double limited(String limit) {
    return Metrics.of("restante_ratelimit_refusals_total\\{[^}]*limit=\"" + limit + "\"[^}]*}");
  }

  private static Reply whoami(String token) {
    return RestClient.as(token).get("/whoami");
  }

  private Reply bind(TestPrincipal principal, String subject) {
    return domain
        .admin()
        .put("/principals/" + principal.id() + "/subject", Map.of("subject", subject));
  }

  private String subject(String device) {
    return DeviceSubjects.of(user, device);
  }

  private String valid(Object device) {
    return token(device, 300);
  }

  private String token(Object device, long secondsLeft) {
    return provider.token(Map.of("device", device, "exp", IdentityProvider.seconds(secondsLeft)));
  }
}
