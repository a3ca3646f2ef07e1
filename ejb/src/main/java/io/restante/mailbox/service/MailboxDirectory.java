package io.restante.mailbox.service;

import io.restante.engine.resource.ResourceDirectory;
import io.restante.engine.resource.ResourceKind;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.store.MailboxEntry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/** Caches the id and the encryption setting of each mailbox by its address. */
@ApplicationScoped
class MailboxDirectory extends ResourceDirectory<MailboxAddress, MailboxEntry> {
  @Inject private MailboxService mailboxes;

  MailboxDirectory() {
    super(ResourceKind.MAILBOX);
  }

  @Override
  protected Optional<MailboxEntry> read(MailboxAddress address) {
    return mailboxes.find(address);
  }

  @Override
  protected Map<MailboxAddress, MailboxEntry> read(Collection<Long> ids) {
    return mailboxes.entries(ids);
  }
}
