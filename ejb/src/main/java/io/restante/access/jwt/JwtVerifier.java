package io.restante.access.jwt;

import io.restante.access.DeviceSubjects;
import io.restante.error.RestanteException;
import io.restante.platform.config.LiveConfig;
import io.restante.platform.config.SettingsReader;
import io.restante.platform.time.ForExpiry;
import io.restante.platform.time.Ticker;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.math.BigInteger;
import java.security.Key;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.NumericDate;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumer;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jose4j.jwt.consumer.JwtContext;
import org.jose4j.jwx.JsonWebStructure;
import org.jose4j.keys.resolvers.JwksVerificationKeyResolver;
import org.jose4j.lang.UnresolvableKeyException;

/**
 * Verifies tokens of the identity provider: signature, algorithm, issuer, audience, type, subject
 * and times. It logs each {@link JwtRefusal}.
 */
@ApplicationScoped
public class JwtVerifier {
  /** A signed token has three parts. Encrypted tokens have five, and are not accepted. */
  private static final Pattern FORM = Pattern.compile("[\\w-]+\\.[\\w-]+\\.[\\w-]+");

  /** A token with 200 groups has about 11 KiB. The listeners accept 32 KiB of headers. */
  private static final int MAX_LENGTH = 16 << 10;

  private static final int MAX_SUBJECT = 255;

  /**
   * Later expiry times are replaced by this one, because an {@link Instant} cannot have every time.
   * The cache then verifies the token again.
   */
  private static final long MAX_VALIDITY_SECONDS = Duration.ofDays(1).toSeconds();

  private LiveConfig<JwtConfig> config;
  private Clock clock;
  private LongSupplier nanos;
  private Consumer<JwtRefusal> refusals;
  private volatile SigningKeys keys;

  /** For the container. */
  protected JwtVerifier() {}

  @Inject
  public JwtVerifier(SettingsReader settings, @ForExpiry Clock clock, Ticker ticker) {
    this(settings, clock, ticker::nanos, JwtRefusal::log);
  }

  JwtVerifier(
      SettingsReader settings, Clock clock, LongSupplier nanos, Consumer<JwtRefusal> refusals) {
    this.config = new LiveConfig<>(() -> JwtConfig.read(settings), nanos);
    this.clock = clock;
    this.nanos = nanos;
    this.refusals = refusals;
  }

  /**
   * Returns the subject of a token, if it is valid now and from the configured provider.
   *
   * @throws RestanteException UNAVAILABLE if this node has no keys of the provider
   */
  public Optional<VerifiedSubject> verify(String token) {
    return verifyExceptExpiry(token).filter(subject -> subject.isValidAt(clock.instant()));
  }

  /** Does {@link #verify}, but also returns the subject of a token that has only expired. */
  Optional<VerifiedSubject> verifyExceptExpiry(String token) {
    JwtConfig provider = config.get();
    if (!FORM.matcher(token).matches()) {
      return Optional.empty();
    }
    if (provider.issuer().isEmpty()) {
      return refuse(JwtRefusal.NO_PROVIDER);
    }
    if (token.length() > MAX_LENGTH) {
      return refuse(JwtRefusal.TOO_LONG);
    }
    try {
      return ofAccessToken(provider, process(provider, token));
    } catch (InvalidJwtException e) {
      return refuse(JwtRefusal.of(e));
    } catch (MalformedClaimException e) {
      return refuse(JwtRefusal.MALFORMED);
    }
  }

  private Optional<VerifiedSubject> refuse(JwtRefusal reason) {
    refusals.accept(reason);
    return Optional.empty();
  }

  /** The settings and the keys on which a verification depends. */
  record TrustAnchors(JwtConfig provider, List<JsonWebKey> keys) {}

  /** Returns the current anchors at once. They have no keys until a token has needed them. */
  TrustAnchors trustAnchors() {
    JwtConfig provider = config.get();
    return new TrustAnchors(provider, keysInUse(provider).map(SigningKeys::keys).orElse(List.of()));
  }

  /** Reads the keys if they are old. Waits for the provider, so no request may call this. */
  void refreshKeys() {
    keysInUse(config.get()).ifPresent(SigningKeys::refresh);
  }

  /** Returns the issuer of the identity provider, if one is configured. */
  public Optional<String> issuer() {
    return config.get().issuer();
  }

  public boolean hasDeviceClaim() {
    return config.get().deviceClaim().isPresent();
  }

  /** Returns the current settings, for the log. */
  String describe() {
    return config.get().toString();
  }

  private JwtContext process(JwtConfig provider, String token) throws InvalidJwtException {
    try {
      return consumer(provider).process(token);
    } catch (InvalidJwtException e) {
      if (e.getCause() instanceof RestanteException noKeys) {
        throw noKeys;
      }
      // jose4j checks the claims after the signature, and reports each wrong one.
      if (e.hasExpired() && e.getErrorDetails().size() == 1) {
        return e.getJwtContext();
      }
      throw e;
    }
  }

  private JwtConsumer consumer(JwtConfig provider) {
    SigningKeys known = keysOf(provider);
    return new JwtConsumerBuilder()
        .setExpectedIssuer(provider.issuer().orElseThrow())
        .setExpectedAudience(provider.audiences().toArray(String[]::new))
        .setRequireSubject()
        .setRequireExpirationTime()
        .setAllowedClockSkewInSeconds((int) provider.clockSkew().toSeconds())
        .setEvaluationTime(NumericDate.fromMilliseconds(clock.millis()))
        .setJwsAlgorithmConstraints(
            ConstraintType.PERMIT, provider.algorithms().toArray(String[]::new))
        .setVerificationKeyResolver((jws, outer) -> key(known, jws, outer))
        .build();
  }

  /** RFC 9068 puts the type of an access token into the header, and Keycloak into the claims. */
  private Optional<VerifiedSubject> ofAccessToken(JwtConfig provider, JwtContext token)
      throws MalformedClaimException {
    Object header = token.getJoseObjects().get(0).getObjectHeader("typ");
    JwtClaims claims = token.getJwtClaims();
    if (!provider.acceptsType(header) && !provider.acceptsType(claims.getClaimValue("typ"))) {
      return refuse(JwtRefusal.TYPE);
    }
    if (!new TokenPurpose(header, claims).isAccess()) {
      return refuse(JwtRefusal.PURPOSE);
    }
    Optional<VerifiedSubject> subject = verified(provider, claims);
    if (subject.isEmpty()) {
      return refuse(JwtRefusal.SUBJECT);
    }
    if (!subject.get().isValidAt(clock.instant())) {
      refusals.accept(JwtRefusal.EXPIRED);
    }
    return subject;
  }

  private static Key key(SigningKeys known, JsonWebSignature jws, List<JsonWebStructure> outer)
      throws UnresolvableKeyException {
    try {
      return resolver(known.keys()).resolveKey(jws, outer);
    } catch (UnresolvableKeyException e) {
      return resolver(known.newestKeys()).resolveKey(jws, outer);
    }
  }

  private static JwksVerificationKeyResolver resolver(List<JsonWebKey> keys) {
    JwksVerificationKeyResolver resolver = new JwksVerificationKeyResolver(keys);
    resolver.setDisambiguateWithVerifySignature(true);
    return resolver;
  }

  private Optional<VerifiedSubject> verified(JwtConfig provider, JwtClaims claims)
      throws MalformedClaimException {
    long seconds =
        Math.min(
            claims.getExpirationTime().getValue(),
            clock.instant().getEpochSecond() + MAX_VALIDITY_SECONDS);
    Instant expiresAt = Instant.ofEpochSecond(Math.max(0, seconds)).plus(provider.clockSkew());
    return subject(provider, claims)
        .filter(subject -> subject.length() <= MAX_SUBJECT)
        .map(subject -> new VerifiedSubject(provider.issuer().orElseThrow(), subject, expiresAt));
  }

  /** Refuses a malformed device. With {@code sub} alone, it would get the access of its user. */
  private static Optional<String> subject(JwtConfig provider, JwtClaims claims)
      throws MalformedClaimException {
    String sub = claims.getSubject();
    if (provider.deviceClaim().isEmpty()) {
      return sub.isBlank() ? Optional.empty() : Optional.of(sub);
    }
    if (!DeviceSubjects.isValidPart(sub)) {
      return Optional.empty();
    }
    Object device = claims.getClaimValue(provider.deviceClaim().get());
    if (device == null) {
      return Optional.of(sub);
    }
    boolean isId =
        device instanceof Long
            || device instanceof BigInteger
            || (device instanceof String text && DeviceSubjects.isValidPart(text));
    return isId ? Optional.of(DeviceSubjects.of(sub, device.toString())) : Optional.empty();
  }

  private Optional<SigningKeys> keysInUse(JwtConfig provider) {
    return Optional.ofNullable(keys).filter(known -> known.areAt(provider.jwks()));
  }

  private SigningKeys keysOf(JwtConfig provider) {
    SigningKeys present = keys;
    if (present == null || !present.areAt(provider.jwks())) {
      present = new SigningKeys(provider.jwks(), nanos);
      keys = present;
    }
    return present;
  }
}
