package io.restante.test.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.ServerLog;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Refusals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The exchange of an authorization code for a token. */
@Tag("slow")
class SignInIT {
  private static final String REDIRECT = "http://127.0.0.1/restante/operator/";

  private final String subject = TestDomain.unique("subject");

  private SignInProvider provider;

  @BeforeEach
  void startProvider(@TempDir Path directory) throws IOException {
    provider = new SignInProvider(directory, subject);
  }

  @AfterEach
  void stopProvider() {
    provider.close();
  }

  @Test
  void codeGivesATokenOnceAndOnlyWithItsVerifier() {
    RestClient.admin()
        .post("/principals", Map.of("name", subject, "kind", "OPERATOR", "subject", subject))
        .expect(201);
    JsonNode offer = RestClient.anonymous().get("/operator").expect(200).json().path("signIn");
    assertThat(offer.path("authorizationEndpoint").asText())
        .isEqualTo(provider.issuer() + "/authorize");
    assertThat(offer.path("clientId").asText()).isEqualTo("console");
    String code = provider.code("verifier", REDIRECT);

    Reply signedIn = signIn(code, "verifier").expect(200);

    assertThat(signedIn.text("subject")).isEqualTo(subject);
    assertThat(signedIn.header("Cache-Control")).hasValue("no-store");
    assertThat(RestClient.as(signedIn.text("accessToken")).get("/whoami").text("name"))
        .isEqualTo(subject);
    assertThat(provider.clientAuthorization()).isNull();
    Refusals.require(signIn(code, "verifier"), 401, "UNAUTHENTICATED");
    Refusals.require(signIn(provider.code("verifier", REDIRECT), "other"), 401, "UNAUTHENTICATED");
    Refusals.requireInvalid(signIn("", "verifier"), "code");
  }

  @Test
  void confidentialClientSendsItsSecretOnlyToTheProvider() {
    try (LiveSettings settings = TestServer.settings()) {
      settings
          .set("restante.operator.client-secret", "a:b")
          .set("restante.operator.console", "https://127.0.0.1:9993/console")
          .apply();

      signIn(provider.code("verifier", REDIRECT), "verifier").expect(200);

      assertThat(provider.clientAuthorization())
          .isEqualTo(
              "Basic " + Base64.getEncoder().encodeToString("console:a%3Ab".getBytes(UTF_8)));
      assertThat(RestClient.anonymous().get("/operator").text())
          .contains(":9993/console")
          .doesNotContain("a:b");
    }
  }

  @Test
  void answerAndLogNameTheErrorOfTheProvider() {
    ServerLog log = ServerLog.fromNow();
    provider.refuseWith("invalid_client");

    Reply refused = signIn(provider.code("verifier", REDIRECT), "verifier").expect(401);

    assertThat(refused.text("detail"))
        .contains("invalid_client", "client-secret")
        .doesNotContain("Sign in again");
    assertThat(log.lines()).anyMatch(line -> line.contains("invalid_client"));
  }

  @Test
  void tokenForAnotherAudienceIsNotPassedOn() {
    provider.claim("aud", "other");

    Reply refused = signIn(provider.code("verifier", REDIRECT), "verifier");

    Refusals.require(refused, 401, "UNAUTHENTICATED");
    assertThat(refused.text("detail")).contains("restante.jwt.audience");
  }

  @Test
  void withoutTheProviderOnlyTheSignInIsUnavailable() {
    provider.stop();

    assertThat(
            RestClient.anonymous()
                .get("/operator")
                .expect(200)
                .json()
                .path("signIn")
                .has("authorizationEndpoint"))
        .isFalse();
    assertThat(signIn("code", "verifier").expect(503).code()).isEqualTo("UNAVAILABLE");
  }

  @Test
  void withoutTheKeysOfTheProviderTheSignInIsUnavailable(@TempDir Path other) throws IOException {
    provider.moveKeysTo(Files.writeString(other.resolve("jwks.json"), "damaged"));

    Reply refused = signIn(provider.code("verifier", REDIRECT), "verifier").expect(503);

    assertThat(refused.text("detail")).contains("keys of the identity provider");
  }

  private static Reply signIn(String code, String verifier) {
    return RestClient.anonymous()
        .post(
            "/operator/sign-in",
            Map.of("code", code, "codeVerifier", verifier, "redirectUri", REDIRECT));
  }
}
