package io.restante.access.jwt;

import io.restante.platform.config.ConfigurationException;
import io.restante.platform.config.SettingsReader;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The identity provider whose tokens are accepted: the settings {@code restante.jwt.*}.
 *
 * @param issuer the issuer that a token must have; empty if no tokens are accepted
 * @param audiences the audiences of which a token must have one
 * @param jwks the place of the provider's public keys
 * @param clockSkew the allowed difference between the clocks of the provider and this node
 * @param algorithms the algorithms with which a token may be signed
 * @param type the {@code typ} that a token must have; empty if any is accepted
 * @param deviceClaim the claim that tells the devices of a user apart; empty if only {@code sub}
 *     counts
 */
record JwtConfig(
    Optional<String> issuer,
    List<String> audiences,
    JwksLocation jwks,
    Duration clockSkew,
    List<String> algorithms,
    Optional<String> type,
    Optional<String> deviceClaim) {
  private static final String ISSUER = "restante.jwt.issuer";
  private static final String AUDIENCE = "restante.jwt.audience";
  private static final String JWKS = "restante.jwt.jwks";
  private static final String ALGORITHMS = "restante.jwt.algorithms";

  /** Only signatures with public keys: no shared secrets, and not {@code none}. */
  private static final Set<String> SUPPORTED_ALGORITHMS =
      Set.of("RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512");

  JwtConfig {
    audiences = List.copyOf(audiences);
    algorithms = List.copyOf(algorithms);
  }

  static JwtConfig read(SettingsReader settings) {
    Optional<String> issuer = settings.text(ISSUER);
    List<String> audiences = settings.text(AUDIENCE).map(JwtConfig::list).orElse(List.of());
    Optional<String> jwks = settings.text(JWKS);
    boolean on = issuer.isPresent() || !audiences.isEmpty() || jwks.isPresent();
    if (on) {
      requireSet(ISSUER, issuer.isPresent());
      requireSet(AUDIENCE, !audiences.isEmpty());
      requireSet(JWKS, jwks.isPresent());
    }
    return new JwtConfig(
        issuer,
        audiences,
        jwks.map(text -> JwksLocation.parse(JWKS, text)).orElse(null),
        settings.duration(
            "restante.jwt.clock-skew",
            Duration.ofSeconds(30),
            Duration.ZERO,
            Duration.ofMinutes(5)),
        algorithms(settings.text(ALGORITHMS).orElse("RS256,ES256")),
        settings.text("restante.jwt.type").map(JwtConfig::normalType),
        settings.text("restante.jwt.device-claim").map(String::strip));
  }

  /** Returns true if the value of a {@code typ}, which may be null, is the required one. */
  boolean acceptsType(Object typ) {
    return type.isEmpty() || (typ instanceof String text && normalType(text).equals(type.get()));
  }

  /** RFC 7515 ignores the case of a type, and lets a token omit the prefix. */
  static String normalType(String text) {
    return text.strip().toLowerCase(Locale.ROOT).replaceFirst("^application/", "");
  }

  private static void requireSet(String setting, boolean isSet) {
    if (!isSet) {
      throw new ConfigurationException(
          setting, "", "not empty if one of " + List.of(ISSUER, AUDIENCE, JWKS) + " is set");
    }
  }

  private static List<String> algorithms(String text) {
    List<String> algorithms = list(text);
    if (algorithms.isEmpty() || !SUPPORTED_ALGORITHMS.containsAll(algorithms)) {
      throw new ConfigurationException(
          ALGORITHMS,
          text,
          "some of " + SUPPORTED_ALGORITHMS.stream().sorted().toList() + ", comma separated");
    }
    return algorithms;
  }

  private static List<String> list(String text) {
    return Arrays.stream(text.split(",")).map(String::strip).filter(s -> !s.isEmpty()).toList();
  }

  @Override
  public String toString() {
    return issuer
        .map(i -> "tokens of " + i + " for " + audiences + ", signed with " + algorithms)
        .map(text -> text + type.map(required -> ", with the type " + required).orElse(""))
        .map(text -> text + deviceClaim.map(name -> ", with the device in " + name).orElse(""))
        .orElse("no tokens of an identity provider");
  }
}
