package io.restante.client.worker;

import io.restante.mailbox.DiscardReason;

/** Thrown by the handler of a mailbox to discard its envelope. This cannot be undone. */
public final class DiscardException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final DiscardReason reason;

  public DiscardException(DiscardReason reason) {
    super(reason.name());
    this.reason = reason;
  }

  public DiscardReason reason() {
    return reason;
  }
}
