package io.restante.delivery.webhook;

/**
 * A webhook may not be called, because its host is not allowed or unknown. The message is a code.
 */
public class WebhookRefusedException extends Exception {
  private static final long serialVersionUID = 1L;

  /** The host is not on the list. */
  static final String HOST = "HOST_NOT_ALLOWED";

  /** The host has an address that is not allowed. */
  static final String ADDRESS = "ADDRESS_NOT_ALLOWED";

  /** The host's name has no address. */
  static final String UNKNOWN = "HOST_UNKNOWN";

  WebhookRefusedException(String code) {
    super(code);
  }

  public String code() {
    return getMessage();
  }
}
