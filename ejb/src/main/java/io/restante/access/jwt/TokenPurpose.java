package io.restante.access.jwt;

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
   * shows the provider: a Protobuf message with the two strings user and connector, in Base64.
   */
  private boolean isOfDex() {
    try {
      byte[] sub = Base64.getUrlDecoder().decode(claims.getClaimValueAsString("sub"));
      int connector = sub.length > 2 && sub[0] == 0x0a && sub[1] > 0 ? 2 + sub[1] : sub.length;
      return connector + 1 < sub.length
          && sub[connector] == 0x12
          && connector + 2 + sub[connector + 1] == sub.length;
    } catch (IllegalArgumentException notBase64) {
      return false;
    }
  }

  private boolean hasAny(String... names) {
    return Stream.of(names).anyMatch(claims::hasClaim);
  }
}
