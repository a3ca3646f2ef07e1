package io.restante.access.jwt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.change.ChangeListener;
import io.restante.platform.change.ChangeNotifier;
import io.restante.platform.config.ConfigurationException;
import io.restante.platform.config.MapConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.keys.HmacKey;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JwtVerifierTest {
  private static final Instant NOW = Instant.parse("2026-11-30T08:00:00Z");

  // The tests share these keys, because generating one takes up to a second.
  private static final PublicJsonWebKey RSA = new Provider(NOW).addRsaKey("rsa-1");
  private static final PublicJsonWebKey STRANGER = new Provider(NOW).addRsaKey("rsa-1");

  @TempDir private Path directory;

  private final Map<String, String> settings = new HashMap<>();
  private final List<JwtRefusal> refusals = new CopyOnWriteArrayList<>();
  private final AtomicLong nanos = new AtomicLong();
  private final Provider provider = new Provider(NOW);
  private final PublicJsonWebKey rsa = provider.add("rsa-1", RSA);
  private final PublicJsonWebKey ec = provider.addEcKey("ec-1");

  @BeforeEach
  void configure() throws IOException {
    settings.put("restante.jwt.issuer", Provider.ISSUER);
    settings.put("restante.jwt.audience", "another, " + Provider.AUDIENCE);
    settings.put("restante.jwt.jwks", publish().toString());
  }

  @Test
  void validTokensWithRsaAndEcKeysAreAccepted() {
    JwtVerifier verifier = verifier();

    assertThat(verifier.verify(Provider.sign(rsa, "RS256", provider.claims("anna"))))
        .contains(new VerifiedSubject(Provider.ISSUER, "anna", NOW.plusSeconds(330)));
    assertThat(verifier.verify(Provider.sign(ec, "ES256", provider.claims("bert"))))
        .contains(new VerifiedSubject(Provider.ISSUER, "bert", NOW.plusSeconds(330)));
  }

  @Test
  void noTokenIsAcceptedWithoutSettings() {
    settings.clear();

    assertThat(verifier().verify(Provider.sign(rsa, "RS256", provider.claims("anna")))).isEmpty();
  }

  @Test
  void tokenWithoutKeyIdIsAcceptedIfAKeyFits() {
    String token =
        Provider.sign(
            rsa.getPrivateKey(), null, "RS256", provider.claims("anna").toJson(), jws -> {});

    assertThat(verifier().verify(token)).isPresent();
  }

  @Test
  void clocksMayDifferByTheSkewAndNoMore() {
    assertThat(accepts(claims -> claims.setExpirationTime(provider.at(-29)))).isTrue();
    assertThat(accepts(claims -> claims.setExpirationTime(provider.at(-31)))).isFalse();
    assertThat(accepts(claims -> claims.setNotBefore(provider.at(29)))).isTrue();
    assertThat(accepts(claims -> claims.setNotBefore(provider.at(31)))).isFalse();
  }

  @Test
  void claimsThatAreWrongOrMissingAreRefused() {
    assertThat(accepts(claims -> claims.setIssuer(Provider.ISSUER + "/"))).isFalse();
    assertThat(accepts(claims -> claims.unsetClaim("iss"))).isFalse();
    assertThat(accepts(claims -> claims.setAudience("others"))).isFalse();
    assertThat(accepts(claims -> claims.unsetClaim("aud"))).isFalse();
    assertThat(accepts(claims -> claims.setAudience("others", "restante"))).isTrue();
    assertThat(accepts(claims -> claims.unsetClaim("exp"))).isFalse();
    assertThat(accepts(claims -> claims.unsetClaim("sub"))).isFalse();
    assertThat(accepts(claims -> claims.setSubject(""))).isFalse();
    assertThat(accepts(claims -> claims.setSubject("  "))).isFalse();
    assertThat(accepts(claims -> claims.setSubject("x".repeat(256)))).isFalse();
    assertThat(accepts(claims -> claims.setSubject("x".repeat(255)))).isTrue();
    assertThat(accepts(claims -> claims.setClaim("sub", 7))).isFalse();
    assertThat(accepts(claims -> claims.setClaim("exp", "tomorrow"))).isFalse();
    assertThat(accepts(claims -> claims.setClaim("exp", Long.MAX_VALUE))).isTrue();
    assertThat(accepts(claims -> claims.setClaim("nbf", Long.MAX_VALUE))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"RS384", "RS512", "PS256"})
  void algorithmsThatAreNotConfiguredAreRefused(String algorithm) {
    assertThat(verifier().verify(Provider.sign(rsa, algorithm, provider.claims("anna")))).isEmpty();

    settings.put("restante.jwt.algorithms", algorithm);
    JwtVerifier other = verifier();
    assertThat(other.verify(Provider.sign(rsa, algorithm, provider.claims("anna")))).isPresent();
    assertThat(other.verify(Provider.sign(rsa, "RS256", provider.claims("anna")))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    // setting, header, claim, accepted
    ",                   JWT,                Bearer, true",
    "at+jwt,             at+jwt,             ,       true",
    "at+jwt,             application/AT+JWT, ,       true",
    "application/at+jwt, at+jwt,             ,       true",
    "at+jwt,             JWT,                ,       false",
    "at+jwt,             ,                   ,       false",
    "Bearer,             JWT,                Bearer, true",
    "Bearer,             JWT,                ID,     false",
  })
  void configuredTypeIsRequiredInTheHeaderOrTheClaims(
      String setting, String header, String claim, boolean accepted) {
    JwtClaims claims = provider.claims("anna");
    if (setting != null) {
      settings.put("restante.jwt.type", setting);
    }
    if (claim != null) {
      claims.setClaim("typ", claim);
    }
    String token =
        Provider.sign(
            ec.getPrivateKey(),
            "ec-1",
            "ES256",
            claims.toJson(),
            jws -> {
              if (header != null) {
                jws.setHeader("typ", header);
              }
            });

    assertThat(verifier().verify(token).isPresent()).isEqualTo(accepted);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Keycloak               | JWT        | "typ":"ID","azp":"restante","sid":"s"
          Keycloak, logout       | JWT        | "typ":"Logout","sid":"s"
          Entra ID v2            | JWT        | "tid":"t","uti":"u","ver":"2.0","roles":["r"]
          Entra ID v1            | JWT        | "tid":"t","uti":"u","ver":"1.0","amr":["pwd"]
          Okta                   |            | "jti":"ID.radC","ver":1,"idp":"i","amr":["pwd"]
          Auth0                  | JWT        | "nonce":"n","sid":"s","name":"Anna"
          Cognito                |            | "token_use":"id"
          hash of access token   | JWT        | "at_hash":"h","azp":"restante"
          hash of code           |            | "c_hash":"h"
          logout, by its header  | logout+jwt | "sid":"s"
          logout, by its event   | JWT        | "events":{"http://schemas.openid.net/event/backchannel-logout":{}}
          """)
  void idTokensAndLogoutTokensAreRefused(String provider, String header, String claims) {
    assertThat(verifier().verify(tokenWith(header, "anna", claims))).isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Keycloak               | JWT    | "typ":"Bearer","azp":"shop","scope":"openid","sid":"s"
          Keycloak up to 24      | JWT    | "typ":"Bearer","nonce":"n"
          Keycloak, DPoP         | JWT    | "typ":"DPoP","nonce":"n"
          Entra ID v2, user      | JWT    | "tid":"t","uti":"u","azp":"c","azpacr":"1","scp":"access"
          Entra ID v2, service   | JWT    | "tid":"t","uti":"u","azp":"c","azpacr":"1"
          Entra ID v1, service   | JWT    | "tid":"t","uti":"u","appid":"c","roles":["r"]
          Okta                   |        | "jti":"AT.MNAo","cid":"c","uid":"u","scp":["openid"],"auth_time":1
          Auth0                  | JWT    | "azp":"c","scope":"openid"
          Auth0, no scope        | JWT    | "azp":"c"
          RFC 9068               | at+jwt | "client_id":"c","at_hash":"h"
          scope beside a hash    | JWT    | "scope":"openid","at_hash":"h","nonce":"n"
          client beside a nonce  | JWT    | "azp":"c","nonce":"n"
          null is no value       | JWT    | "nonce":null,"at_hash":null
          values of other types  | JWT    | "typ":7,"events":"e","token_use":[]
          """)
  void accessTokensAreAccepted(String provider, String header, String claims) {
    assertThat(verifier().verify(tokenWith(header, "anna", claims))).isPresent();
  }

  @Test
  void accessTokenOfDexIsAcceptedAlthoughItHasTheClaimsOfAnIdToken() {
    String claims = "\"at_hash\":\"h\",\"nonce\":\"n\"";

    assertThat(verifier().verify(tokenWith(null, "CgRhbm5hEgRsZGFw", claims))).isPresent();
    assertThat(verifier().verify(tokenWith(null, "CgRhbm5h", claims))).as("client").isPresent();
    String longUser = "CoIB" + "YWFh".repeat(43) + "YRIBeA";
    assertThat(verifier().verify(tokenWith(null, longUser, claims))).isPresent();
    assertThat(verifier().verify(tokenWith(null, "CgVhbm5h", claims))).isEmpty();
    assertThat(verifier().verify(tokenWith(null, "CgRhbm5hEg", claims))).isEmpty();
    assertThat(verifier().verify(tokenWith(null, "auth0|7", claims))).isEmpty();
  }

  @Test
  void eachRefusalOfAJwtReportsItsReason() {
    JwtClaims valid = provider.claims("anna");
    assertThat(accepts(claims -> {})).isTrue();
    assertThat(verifier().verify("no JWT")).isEmpty();
    assertThat(refusals).isEmpty();

    accepts(claims -> claims.setIssuer("another"));
    accepts(claims -> claims.setAudience("others"));
    accepts(claims -> claims.setNotBefore(provider.at(31)));
    accepts(claims -> claims.setExpirationTime(provider.at(-31)));
    accepts(claims -> claims.unsetClaim("exp"));
    accepts(claims -> claims.setSubject(" "));
    accepts(claims -> claims.setClaim("token_use", "id"));
    accepts(claims -> claims.setClaim("groups", "g".repeat(20_000)));
    verifier().verify(Provider.sign(rsa, "RS512", valid));
    verifier().verify(Provider.sign(STRANGER, "RS256", valid));
    verifier().verify(Provider.sign(new Provider(NOW).addEcKey("other"), "ES256", valid));
    settings.put("restante.jwt.type", "at+jwt");
    accepts(claims -> {});
    settings.clear();
    accepts(claims -> {});

    assertThat(refusals)
        .map(JwtRefusal::name)
        .containsExactly(
            "ISSUER",
            "AUDIENCE",
            "NOT_YET_VALID",
            "EXPIRED",
            "MALFORMED",
            "SUBJECT",
            "PURPOSE",
            "TOO_LONG",
            "ALGORITHM",
            "SIGNATURE",
            "KEY",
            "TYPE",
            "NO_PROVIDER");
  }

  private String tokenWith(String type, String subject, String claims) {
    return Provider.sign(
        ec.getPrivateKey(),
        "ec-1",
        "ES256",
        "{" + claims + "," + provider.claims(subject).toJson().substring(1),
        jws -> {
          if (type != null) {
            jws.setHeader("typ", type);
          }
        });
  }

  @Test
  void unsignedTokenIsRefused() {
    String unsigned =
        Provider.sign(null, null, "none", provider.claims("anna").toJson(), jws -> {});

    assertThat(verifier().verify(unsigned)).isEmpty();
    assertThat(verifier().verify(unsigned + "AAAA")).isEmpty();
  }

  @Test
  void publicKeyIsNotAcceptedAsSharedSecret() {
    HmacKey confused = new HmacKey(rsa.getPublicKey().getEncoded());
    String token =
        Provider.sign(confused, "rsa-1", "HS256", provider.claims("anna").toJson(), jws -> {});

    assertThat(verifier().verify(token)).isEmpty();
  }

  @Test
  void signatureOfAnotherKeyIsRefusedEvenIfTheTokenContainsThisKey() {
    JwtVerifier verifier = verifier();

    assertThat(verifier.verify(Provider.sign(STRANGER, "RS256", provider.claims("anna"))))
        .isEmpty();
    assertThat(
            verifier.verify(
                Provider.sign(
                    STRANGER.getPrivateKey(),
                    "rsa-1",
                    "RS256",
                    provider.claims("anna").toJson(),
                    jws -> jws.setJwkHeader(STRANGER))))
        .isEmpty();
    assertThat(
            verifier.verify(
                Provider.sign(
                    STRANGER.getPrivateKey(),
                    "rsa-1",
                    "RS256",
                    provider.claims("anna").toJson(),
                    jws -> jws.setHeader("jku", "http://localhost/keys"))))
        .isEmpty();
  }

  @Test
  void unknownCriticalHeaderIsRefused() {
    String token =
        Provider.sign(
            rsa.getPrivateKey(),
            "rsa-1",
            "RS256",
            provider.claims("anna").toJson(),
            jws -> jws.setCriticalHeaderNames("exotic"));

    assertThat(verifier().verify(token)).isEmpty();
  }

  @Test
  void tokenWithAChangedCharacterIsRefused() {
    JwtVerifier verifier = verifier();
    String token = Provider.sign(ec, "ES256", provider.claims("anna"));

    for (int i = 0; i < token.length(); i += 7) {
      char other = token.charAt(i) == 'A' ? 'B' : 'A';
      String changed = token.substring(0, i) + other + token.substring(i + 1);
      assertThat(verifier.verify(changed)).as("character " + i).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        ".",
        "..",
        "a.b.c",
        "rst_AAAA",
        "e30.e30.e30",
        "a.b.c.d.e",
        "eyJhbGciOiJSUzI1NiJ9.bm90IGpzb24.AAAA",
        "eyJhbGciOiJSUzI1NiJ9.W10.AAAA",
        "\u0000.\u0000.\u0000",
        "ä.ö.ü"
      })
  void malformedTokenIsRefused(String token) {
    assertThat(verifier().verify(token)).isEmpty();
  }

  @Test
  void signedPayloadWithoutClaimsIsRefused() {
    JwtVerifier verifier = verifier();
    for (String payload :
        new String[] {"", "x", "[]", "null", "7", "{}", "{\"sub\":", "[".repeat(3_000)}) {
      assertThat(
              verifier.verify(
                  Provider.sign(rsa.getPrivateKey(), "rsa-1", "RS256", payload, jws -> {})))
          .as(payload)
          .isEmpty();
    }
  }

  @Test
  void nestedTokenIsRefused() {
    String inner = Provider.sign(rsa, "RS256", provider.claims("anna"));
    String outer =
        Provider.sign(
            STRANGER.getPrivateKey(),
            "rsa-1",
            "RS256",
            inner,
            jws -> jws.setContentTypeHeaderValue("JWT"));

    assertThat(verifier().verify(outer)).isEmpty();
  }

  @Test
  void tokenIsAcceptedUpTo16KiB() {
    assertThat(accepts(claims -> claims.setClaim("groups", "x".repeat(12_000)))).isTrue();
    assertThat(accepts(claims -> claims.setClaim("groups", "x".repeat(12_300)))).isFalse();
  }

  @Test
  void newKeyIsFoundWhenItIsFirstUsed() throws IOException {
    JwtVerifier verifier = verifier();
    assertThat(verifier.verify(Provider.sign(rsa, "RS256", provider.claims("anna")))).isPresent();

    PublicJsonWebKey next = provider.addRsaKey("rsa-2");
    publish();
    pass(Duration.ofSeconds(10));
    assertThat(verifier.verify(Provider.sign(next, "RS256", provider.claims("anna")))).isPresent();
    assertThat(verifier.verify(Provider.sign(rsa, "RS256", provider.claims("anna")))).isPresent();
  }

  @Test
  void keyThatIsNoLongerPublishedBecomesInvalid() throws IOException {
    JwtVerifier verifier = verifier();
    String token = Provider.sign(rsa, "RS256", provider.claims("anna"));
    assertThat(verifier.verify(token)).isPresent();

    provider.remove(rsa);
    publish();
    pass(Duration.ofSeconds(10));
    verifier.refreshKeys();
    assertThat(verifier.verify(token)).isEmpty();
  }

  @Test
  void knownKeysStayValidForAnHourIfTheyCannotBeReadAgain() throws IOException {
    JwtVerifier verifier = verifier();
    String token = Provider.sign(rsa, "RS256", provider.claims("anna"));
    assertThat(verifier.verify(token)).isPresent();

    Files.writeString(directory.resolve("jwks.json"), "{\"keys\":");
    pass(Duration.ofMinutes(59));
    verifier.refreshKeys();
    assertThat(verifier.verify(token)).isPresent();
    pass(Duration.ofMinutes(1));
    requireUnavailable(() -> verifier.verify(token));
    assertThat(verifier.verify("a.b.c")).isEmpty();

    publish();
    pass(Duration.ofSeconds(10));
    verifier.refreshKeys();
    assertThat(verifier.verify(token)).isPresent();
  }

  @Test
  void onlyTheTaskReadsOldKeysOrAsksAFailingProvider() throws IOException {
    AtomicInteger reads = new AtomicInteger();
    HttpServer server = serve(reads);
    try {
      settings.put(
          "restante.jwt.jwks", "http://localhost:" + server.getAddress().getPort() + "/keys");
      JwtCache cache = cache(verifier());
      String token = Provider.sign(ec, "ES256", provider.claims("anna"));
      assertThat(cache.verify(token, "known")).isPresent();

      pass(Duration.ofMinutes(6));
      assertThat(cache.verify(token, "known")).isPresent();
      assertThat(cache.verify(token, "new")).isPresent();
      assertThat(reads).hasValue(1);

      server.removeContext("/keys");
      server.createContext(
          "/keys",
          exchange -> {
            reads.incrementAndGet();
            exchange.sendResponseHeaders(503, -1);
            exchange.close();
          });
      cache.refresh();
      assertThat(reads).hasValue(2);

      pass(Duration.ofHours(1));
      requireUnavailable(() -> cache.verify(token, "known"));
      assertThat(reads).hasValue(2);
    } finally {
      server.stop(0);
    }
  }

  @Test
  void unknownKeyIdsCauseAtMostOneReadInTenSeconds() throws IOException {
    AtomicInteger reads = new AtomicInteger();
    HttpServer server = serve(reads);
    try {
      settings.put(
          "restante.jwt.jwks", "http://localhost:" + server.getAddress().getPort() + "/keys");
      JwtVerifier verifier = verifier();
      String token = Provider.sign(rsa, "RS256", provider.claims("anna"));
      String guess =
          Provider.sign(
              rsa.getPrivateKey(), "none", "RS256", provider.claims("anna").toJson(), jws -> {});

      for (int i = 0; i < 20; i++) {
        assertThat(verifier.verify(token)).isPresent();
        assertThat(verifier.verify(guess)).isEmpty();
      }
      assertThat(reads).hasValue(1);
      pass(Duration.ofSeconds(10));
      assertThat(verifier.verify(guess)).isEmpty();
      assertThat(verifier.verify(guess)).isEmpty();
      assertThat(reads).hasValue(2);
    } finally {
      server.stop(0);
    }
    pass(Duration.ofMinutes(6));
    requireUnavailable(() -> accepts(claims -> {}));
  }

  @Test
  void unreachableProviderIsAskedOnceInTenSeconds() throws IOException {
    AtomicInteger reads = new AtomicInteger();
    HttpServer server = serve(reads);
    int port = server.getAddress().getPort();
    server.stop(0);
    settings.put("restante.jwt.jwks", "http://localhost:" + port + "/keys");
    JwtVerifier verifier = verifier();
    String token = Provider.sign(rsa, "RS256", provider.claims("anna"));

    requireUnavailable(() -> verifier.verify(token));
    HttpServer again = HttpServer.create(new InetSocketAddress("localhost", port), 0);
    again.createContext("/keys", exchange -> answer(exchange, reads));
    again.start();
    try {
      requireUnavailable(() -> verifier.verify(token));
      assertThat(reads).hasValue(0);
      pass(Duration.ofSeconds(10));
      assertThat(verifier.verify(token)).isPresent();
    } finally {
      again.stop(0);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "restante.jwt.issuer     | ''                      | not empty if one of",
        "restante.jwt.audience   | ' , '                   | not empty if one of",
        "restante.jwt.jwks       | ''                      | not empty if one of",
        "restante.jwt.jwks       | /no/such/file           | a readable file or an https URL",
        "restante.jwt.jwks       | http://id.example/keys  | a readable file or an https URL",
        "restante.jwt.jwks       | https:///keys           | a readable file or an https URL",
        "restante.jwt.jwks       | https://a b             | a readable file or an https URL",
        "restante.jwt.algorithms | none                    | some of [ES256, ",
        "restante.jwt.algorithms | RS256,HS256             | some of [ES256, ",
        "restante.jwt.algorithms | ','                     | some of [ES256, ",
        "restante.jwt.clock-skew | PT6M                    | PT0S to PT5M",
      })
  void wrongSettingIsRefusedAndNamed(String key, String value, String allowed) {
    settings.put(key, value);

    assertThatThrownBy(this::verifier)
        .isInstanceOf(ConfigurationException.class)
        .hasMessageStartingWith("Setting " + key + " is \"")
        .hasMessageContaining(allowed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"removed key", "lapsed keys", "other audience"})
  void cacheVerifiesOnceUntilTheKeysOrTheSettingsChange(String change) throws IOException {
    AtomicInteger notifications = new AtomicInteger();
    ChangeNotifier notifier = new ChangeNotifier();
    JwtVerifier verifier = verifier();
    JwtCache cache = new JwtCache(verifier, notifier, Clock.fixed(NOW, ZoneOffset.UTC));
    String token = Provider.sign(ec, "ES256", provider.claims("anna"));
    assertThat(verifier.verify(token)).isPresent();
    VerifiedSubject first = cache.verify(token, "hash").orElseThrow();
    cache.refresh();
    notifier.subscribe(
        new ChangeListener() {
          @Override
          public void accessChanged() {
            notifications.incrementAndGet();
          }
        });

    pass(Duration.ofHours(1));
    cache.refresh();
    assertThat(cache.verify(token, "hash")).containsSame(first);
    assertThat(notifications).hasValue(0);

    switch (change) {
      case "removed key" -> Files.writeString(publish(), "{\"keys\":[" + rsa.toJson() + "]}");
      case "lapsed keys" -> Files.writeString(publish(), "damaged");
      default -> settings.put("restante.jwt.audience", "another");
    }
    pass(Duration.ofHours(1));
    cache.refresh();
    assertThat(notifications).hasValue(1);
    if (change.equals("lapsed keys")) {
      requireUnavailable(() -> cache.verify(token, "hash"));
    } else {
      assertThat(cache.verify(token, "hash")).isEmpty();
    }
  }

  @Test
  void providerThatPublishesNoKeyIsNotUnavailable() throws IOException {
    Files.writeString(publish(), "{\"keys\":[]}");

    assertThat(accepts(claims -> {})).isFalse();
  }

  @Test
  void expiredTokenHasASubjectOnlyIfAllElseIsRight() {
    assertThat(expiredSubject(ec, claims -> {})).contains("anna");
    assertThat(expiredSubject(ec, claims -> claims.setAudience("others"))).isEmpty();
    assertThat(expiredSubject(ec, claims -> claims.setIssuer("another"))).isEmpty();
    assertThat(expiredSubject(ec, claims -> claims.unsetClaim("sub"))).isEmpty();
    assertThat(expiredSubject(ec, claims -> claims.unsetClaim("exp"))).isEmpty();
    assertThat(expiredSubject(new Provider(NOW).addEcKey("ec-1"), claims -> {})).isEmpty();
    assertThat(accepts(claims -> claims.setClaim("exp", Long.MIN_VALUE))).isFalse();
  }

  @Test
  void repeatedExpiredTokenIsVerifiedOnce() {
    JwtVerifier verifier = verifier();
    JwtCache cache = cache(verifier);
    JwtClaims claims = provider.claims("anna");
    claims.setExpirationTime(provider.at(-60));
    String token = Provider.sign(ec, "ES256", claims);
    assertThat(verifier.verify(token)).isEmpty();
    assertThat(cache.verify(token, "hash")).isEmpty();
    String first = cache.expiredSubject("hash").orElseThrow();

    assertThat(cache.verify(token, "hash")).isEmpty();

    assertThat(cache.expiredSubject("hash")).containsSame(first);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "anna                   ; \"phone\"               ; anna/restante-device:phone",
        "auth0|7                ; \"a1:b2/ä\"             ; auth0|7/restante-device:a1:b2/ä",
        "anna                   ; 7                       ; anna/restante-device:7",
        "anna                   ; \"7\"                   ; anna/restante-device:7",
        "anna                   ; 18446744073709551615    ; anna/restante-device:18446744073709551615",
        "anna                   ; null                    ; anna",
        "anna                   ; \" \"                   ;",
        "anna                   ; 7.5                     ;",
        "anna                   ; true                    ;",
        "anna                   ; [\"phone\"]             ;",
        "anna                   ; {}                      ;",
        "anna                   ; \"a/restante-device:b\" ;",
        "anna/restante-device:a ; \"b\"                   ;",
        "anna/restante-device:a ; null                    ;",
      })
  void subjectIsMadeOfSubAndTheDeviceClaim(String sub, String device, String subject) {
    settings.put("restante.jwt.device-claim", "urn:bank.example/device");
    String claims =
        "{\"urn:bank.example/device\":" + device + "," + provider.claims(sub).toJson().substring(1);
    String token = Provider.sign(ec.getPrivateKey(), "ec-1", "ES256", claims, jws -> {});

    assertThat(verifier().verify(token).map(VerifiedSubject::subject))
        .isEqualTo(Optional.ofNullable(subject));
  }

  @Test
  void subjectOfADeviceHasAtMost255Characters() {
    settings.put("restante.jwt.device-claim", "device");

    assertThat(accepts(claims -> claims.setClaim("device", "x".repeat(234)))).isTrue();
    assertThat(accepts(claims -> claims.setClaim("device", "x".repeat(235)))).isFalse();
  }

  private Optional<String> expiredSubject(PublicJsonWebKey key, Consumer<JwtClaims> change) {
    JwtClaims claims = provider.claims("anna");
    claims.setExpirationTime(provider.at(-30));
    change.accept(claims);
    JwtCache cache = cache(verifier());
    assertThat(cache.verify(Provider.sign(key, "ES256", claims), "hash")).isEmpty();
    return cache.expiredSubject("hash");
  }

  private static JwtCache cache(JwtVerifier verifier) {
    return new JwtCache(verifier, new ChangeNotifier(), Clock.fixed(NOW, ZoneOffset.UTC));
  }

  private static void requireUnavailable(ThrowingCallable verification) {
    assertThatThrownBy(verification)
        .isInstanceOfSatisfying(
            RestanteException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE));
  }

  private boolean accepts(Consumer<JwtClaims> change) {
    JwtClaims claims = provider.claims("anna");
    change.accept(claims);
    return verifier().verify(Provider.sign(ec, "ES256", claims)).isPresent();
  }

  private JwtVerifier verifier() {
    return new JwtVerifier(
        MapConfig.settings(settings), Clock.fixed(NOW, ZoneOffset.UTC), nanos::get, refusals::add);
  }

  private void pass(Duration time) {
    nanos.addAndGet(time.toNanos());
  }

  private Path publish() throws IOException {
    return Files.writeString(directory.resolve("jwks.json"), provider.jwks());
  }

  private HttpServer serve(AtomicInteger reads) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/keys", exchange -> answer(exchange, reads));
    server.start();
    return server;
  }

  private void answer(com.sun.net.httpserver.HttpExchange exchange, AtomicInteger reads)
      throws IOException {
    reads.incrementAndGet();
    byte[] body = provider.jwks().getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }
}
