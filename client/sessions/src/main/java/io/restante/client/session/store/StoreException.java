package io.restante.client.session.store;

import io.restante.error.ErrorCode;

/** An operation on the local store has failed. Its transaction was rolled back. */
public final class StoreException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ErrorCode code;
  private final String loggedMessage;

  public StoreException(ErrorCode code, String detail) {
    this(code, detail, null);
  }

  StoreException(ErrorCode code, String detail, Throwable cause) {
    this(code, detail, detail, cause);
  }

  private StoreException(ErrorCode code, String detail, String loggedDetail, Throwable cause) {
    super(code + ": " + detail, cause);
    this.code = code;
    this.loggedMessage = code + ": " + loggedDetail;
  }

  /** After its table, the name of a row has that of a device, which is personal. */
  static StoreException damaged(String row, String problem) {
    String detail = "The row %s %s. Check that the keys belong to this store.";
    return new StoreException(
        ErrorCode.STORAGE_DAMAGED,
        detail.formatted(row, problem),
        detail.formatted(row.replaceFirst("/.*", "/*"), problem),
        null);
  }

  /** Returns the message without the names of devices, for a log. */
  public String loggedMessage() {
    return loggedMessage;
  }

  /**
   * Returns one of these codes:
   *
   * <ul>
   *   <li>{@code NOT_FOUND}: the message is neither pending nor finalized.
   *   <li>{@code MESSAGE_ID_CONFLICT}: the sender has used the id for another plaintext.
   *   <li>{@code CONFLICT}: the store belongs to another mailbox.
   *   <li>{@code STORAGE_DAMAGED}: a row is damaged, or its key is missing or wrong.
   *   <li>{@code UNAVAILABLE}: the store or its keys cannot be read or written.
   * </ul>
   */
  public ErrorCode code() {
    return code;
  }
}
