package io.restante.access.jwt;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jose4j.jwt.JwtClaims;

/**
 * Tells access tokens from ID tokens and logout tokens, which can have the same audience. A token
 * that shows no purpose counts as an access token, because providers need not mark these.
 *
 * <p>A stated type decides first. Single claims decide last, because some access tokens have claims
 * of ID tokens: those of Keycloak up to version 24 have a {@code nonce}.
 *
 * @param header the header {@code typ}, or null
 */
record TokenPurpose(Object header, JwtClaims claims) {
  private static final Set<String> ACCESS_TYPES = Set.of("at+jwt", "bearer", "dpop");
  private static final Set<String> OTHER_TYPES = Set.of("id", "logout", "logout+jwt");
  private static final String LOGOUT_EVENT = "http://schemas.openid.net/event/backchannel-logout";

  boolean isAccess() {
    if (hasType(OTHER_TYPES) || isLogout()) {
      return false;
    }
    if (hasType(ACCESS_TYPES) || hasAny("scope", "scp") || isOfDex()) {
      return true;
    }
    if (hasAny("at_hash", "c_hash") || isIdTokenOfOkta()) {
      return false;
    }
    boolean namesClient = hasAny("azp", "appid", "client_id", "cid");
    // Each access token of Entra ID names its client, and its ID tokens need not have a nonce.
    boolean isOfEntra = hasAny("tid") && hasAny("uti");
    return namesClient || !(isOfEntra || hasAny("nonce"));
  }

  /** The type is in the header by RFC 9068, in {@code typ} at Keycloak, or in {@code token_use}. */
  private boolean hasType(Set<String> types) {
    return Stream.of(header, claims.getClaimValue("typ"), claims.getClaimValue("token_use"))
        .anyMatch(
            type -> type instanceof String text && types.contains(JwtConfig.normalType(text)));
  }

  private boolean isLogout() {
    return claims.getClaimValue("events") instanceof Map<?, ?> events
        && events.containsKey(LOGOUT_EVENT);
  }

  private boolean isIdTokenOfOkta() {
    return claims.getClaimValue("jti") instanceof String id && id.startsWith("ID.");
  }

  /**
   * Dex gives both kinds of tokens the same claims, with {@code at_hash}. Only its {@code sub}
   * shows the provider: a Protobuf message with the strings user and connector, in Base64. The
   * token of a client has no connector.
   */
  private boolean isOfDex() {
    try {
      ByteBuffer sub =
          ByteBuffer.wrap(Base64.getUrlDecoder().decode(claims.getClaimValueAsString("sub")));
      return skipString(sub, 0x0a)
          && (!sub.hasRemaining() || (skipString(sub, 0x12) && !sub.hasRemaining()));
    } catch (IllegalArgumentException | BufferUnderflowException otherForm) {
      return false;
    }
  }

  /** Returns true if a string with this tag was next. From 128 on, its length has two bytes. */
  private static boolean skipString(ByteBuffer message, int tag) {
    if (message.get() != tag) {
      return false;
    }
    int first = message.get();
    int length = first >= 0 ? first : (first & 0x7f) | ((message.get() & 0xff) << 7);
    message.position(message.position() + length);
    return length > 0;
  }

  private boolean hasAny(String... names) {
    return Stream.of(names).anyMatch(claims::hasClaim);
  }
}
