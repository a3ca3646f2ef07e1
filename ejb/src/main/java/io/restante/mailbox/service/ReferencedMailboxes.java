package io.restante.mailbox.service;

import io.restante.mailbox.store.MailboxStore;
import java.util.HashSet;
import java.util.Set;

/** Finds out which mailboxes of {@code acknowledgeTo} were deleted. They are not locked. */
final class ReferencedMailboxes {
  private final MailboxStore store;
  private final Set<Long> declared = new HashSet<>();
  private final Set<Long> deleted = new HashSet<>();

  ReferencedMailboxes(MailboxStore store) {
    this.store = store;
  }

  void expect(long mailboxId) {
    declared.add(mailboxId);
  }

  /** Looks for those declared mailboxes that the transaction has not locked. */
  void read(Set<Long> locked) {
    declared.stream().filter(id -> !locked.contains(id)).forEach(deleted::add);
    if (!deleted.isEmpty()) {
      store.existing(deleted).forEach(deleted::remove);
    }
  }

  Set<Long> deleted() {
    return deleted;
  }
}
