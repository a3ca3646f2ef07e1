package io.restante.mailbox.retention;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.keys.KeyRing;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/**
 * Issues and checks the tokens that confirm the preview of a retention change. A token is encrypted
 * for one change and one principal, so it is not valid for others. The change itself has the time
 * until which it can be confirmed.
 */
@ApplicationScoped
class ConfirmationTokens {
  private static final byte[] VERSION = {1};

  private KeyRing keys;

  /** For the container. */
  protected ConfirmationTokens() {}

  @Inject
  ConfirmationTokens(KeyRing keys) {
    this.keys = keys;
  }

  String encrypt(RetentionChange change) {
    return keys.encryptToText(VERSION, purpose(change, change.principal()));
  }

  /**
   * Requires that a token confirms the change.
   *
   * @throws RestanteException TOKEN_INVALID if it is not a token of this change and principal
   */
  void require(RetentionChange change, String principal, String token) {
    if (keys.decryptText(token, purpose(change, principal)).isEmpty()
        || !principal.equals(change.principal())) {
      throw new RestanteException(
          ErrorCode.TOKEN_INVALID,
          "The confirmation token is not valid for this change and principal.");
    }
  }

  private static String purpose(RetentionChange change, String principal) {
    return "retention change " + principal + " " + change.changeId();
  }
}
