package io.restante.access.service;

/** A new token. It is shown only once, because only its hash is stored. */
public record IssuedToken(String tokenId, String token) {
  @Override
  public String toString() {
    return "IssuedToken[" + tokenId + "]";
  }
}
