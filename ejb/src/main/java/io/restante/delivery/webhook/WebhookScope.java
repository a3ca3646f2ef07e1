package io.restante.delivery.webhook;

/** The mailboxes that a webhook serves. Each scope has its own table. */
enum WebhookScope {
  MAILBOX("mailbox", "webhook "),

  /** All mailboxes of a domain that have no webhook of their own. */
  DOMAIN("domain", "domain webhook ");

  /** The whole domain, as grants and audit records name it. */
  static final String WHOLE_DOMAIN = "*";

  private final String owner;
  private final String purpose;

  WebhookScope(String owner, String purpose) {
    this.owner = owner;
    this.purpose = purpose;
  }

  /** Returns {@code mailbox} or {@code domain}. */
  String owner() {
    return owner;
  }

  String table() {
    return owner + "_webhook";
  }

  String idColumn() {
    return owner + "_id";
  }

  /** Returns the text that binds an encrypted URL and secret to their row. It is stored. */
  String purpose(long id) {
    return purpose + id;
  }
}
