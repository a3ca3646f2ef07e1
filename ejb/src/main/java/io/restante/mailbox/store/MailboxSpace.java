package io.restante.mailbox.store;

/** An amount of mailbox quota, in envelopes and bytes. A change of the amount may be negative. */
public record MailboxSpace(long envelopes, long bytes) {
  public static final MailboxSpace NONE = new MailboxSpace(0, 0);

  public MailboxSpace plus(MailboxSpace other) {
    return new MailboxSpace(envelopes + other.envelopes, bytes + other.bytes);
  }

  /** Returns false if no envelopes can have these numbers. */
  public boolean isPossible() {
    return envelopes > 0 ? bytes >= 0 : equals(NONE);
  }
}
