package io.restante.mailbox.service;

import io.restante.error.NotFoundException;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.store.Mailbox;
import io.restante.mailbox.store.MailboxStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/**
 * The flag of each mailbox that says whether it has a webhook. It changes in the caller's
 * transaction, which locks the row of the mailbox before the webhook. So a submit either sees the
 * webhook, or was committed before the webhook existed.
 */
@ApplicationScoped
public class MailboxWebhooks {
  @Inject private MailboxStore store;

  /**
   * Locks a mailbox and stores whether it has a webhook.
   *
   * @return the id of the mailbox
   * @throws NotFoundException if there is no such mailbox
   */
  public long set(MailboxAddress address, boolean present) {
    Mailbox mailbox = store.lockToChange(address).orElseThrow(NotFoundException::new);
    mailbox.setWebhook(present);
    return mailbox.id();
  }

  /**
   * Returns the id of a mailbox, read without a lock.
   *
   * @throws NotFoundException if there is no such mailbox
   */
  public long requireId(MailboxAddress address) {
    return store.requireId(address);
  }
}
