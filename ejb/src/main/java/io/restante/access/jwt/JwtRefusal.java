package io.restante.access.jwt;

import io.restante.platform.config.RateLimitedLog;
import org.jboss.logging.Logger;
import org.jose4j.jwt.consumer.ErrorCodes;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.lang.InvalidAlgorithmException;
import org.jose4j.lang.UnresolvableKeyException;

/**
 * Why a JWT is refused. Only the log has the reason, because the caller may be an attacker. The
 * texts are fixed, so that no part of a token reaches the log.
 */
public enum JwtRefusal {
  NO_PROVIDER("No identity provider is configured. Set restante.jwt.issuer, audience and jwks."),
  TOO_LONG("It has more than 16 KiB. Let the provider add fewer claims."),
  MALFORMED("Its header or a claim is malformed, or it lacks exp or sub."),
  ALGORITHM("Its algorithm is not in restante.jwt.algorithms."),
  KEY("No key of restante.jwt.jwks fits it."),
  SIGNATURE("Its signature is wrong. Check restante.jwt.jwks."),
  ISSUER("Its iss is not exactly restante.jwt.issuer."),
  AUDIENCE("Its aud has no value of restante.jwt.audience."),
  NOT_YET_VALID("Its nbf is in the future. Compare the clocks of the provider and this node."),
  EXPIRED("It has expired. The client must get a new token."),
  TYPE("Its typ is not restante.jwt.type."),
  PURPOSE("Its claims are those of an ID token or a logout token. Send an access token."),
  SUBJECT("Its sub, or its claim restante.jwt.device-claim, is empty, too long or malformed."),
  NO_PRINCIPAL("No enabled principal has its subject. Create one, or enrol the device.");

  private static final RateLimitedLog LOG = new RateLimitedLog(Logger.getLogger(JwtRefusal.class));

  private final String text;

  JwtRefusal(String text) {
    this.text = text;
  }

  /** The message of the exception is of no use, because it quotes the token. */
  static JwtRefusal of(InvalidJwtException failure) {
    if (failure.getCause() instanceof InvalidAlgorithmException) {
      return ALGORITHM;
    }
    if (failure.getCause() instanceof UnresolvableKeyException) {
      return KEY;
    }
    return failure.getErrorDetails().stream()
        .map(error -> of(error.getErrorCode()))
        .min(Enum::compareTo)
        .orElse(MALFORMED);
  }

  private static JwtRefusal of(int code) {
    return switch (code) {
      case ErrorCodes.SIGNATURE_INVALID, ErrorCodes.SIGNATURE_MISSING -> SIGNATURE;
      case ErrorCodes.ISSUER_INVALID, ErrorCodes.ISSUER_MISSING -> ISSUER;
      case ErrorCodes.AUDIENCE_INVALID, ErrorCodes.AUDIENCE_MISSING -> AUDIENCE;
      case ErrorCodes.NOT_YET_VALID -> NOT_YET_VALID;
      case ErrorCodes.EXPIRED -> EXPIRED;
      default -> MALFORMED;
    };
  }

  /** Logs a warning, at most ten times a minute for each reason. */
  public void log() {
    LOG.warn(this, () -> "A JWT is refused. " + text);
  }
}
