package io.restante.platform.keys;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import java.time.Duration;

/**
 * A record is encrypted with a key that this node does not have. The record is not damaged, but the
 * key file of this node is incomplete. So the request changes nothing, and another node may be able
 * to run it.
 */
public final class MissingKeyException extends RestanteException {
  private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

  private static final long serialVersionUID = 1L;

  public MissingKeyException() {
    super(
        ErrorCode.UNAVAILABLE,
        "This node does not have the encryption key of a stored record. Nothing was changed. Try"
            + " again, because another node may have the key.",
        RETRY_AFTER);
  }
}
