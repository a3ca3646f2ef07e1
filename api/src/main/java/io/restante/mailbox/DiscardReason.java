package io.restante.mailbox;

/**
 * The reason why a recipient discards an envelope. There is no free text, so a reason cannot
 * contain parts of the body. The sender learns the reason only with {@link
 * Acknowledgements#OUTCOME}.
 */
public enum DiscardReason {
  UNSUPPORTED_CONTENT(1),
  INVALID_APPLICATION_STATE(2),
  USER_REJECTED(3),
  POLICY_REJECTED(4),
  OTHER(5);

  private final int code;

  DiscardReason(int code) {
    this.code = code;
  }

  /** Returns the number that the database stores. */
  public int code() {
    return code;
  }
}
