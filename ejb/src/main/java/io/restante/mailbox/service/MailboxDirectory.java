package io.restante.mailbox.service;

import io.restante.engine.resource.ResourceDirectory;
import io.restante.engine.resource.ResourceKind;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.store.MailboxEntry;
import io.restante.platform.change.SharedLoads;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Caches the id and the encryption setting of each mailbox by its address. */
@ApplicationScoped
class MailboxDirectory extends ResourceDirectory<MailboxAddress, MailboxEntry> {
  @Inject private MailboxService mailboxes;

  private Function<MailboxAddress, Optional<MailboxEntry>> shared;

  MailboxDirectory() {
    super(ResourceKind.MAILBOX);
  }

  @Inject
  void shareLoads(SharedLoads loads) {
    shared = loads.of(addresses -> mailboxes.findAll(addresses));
  }

  @Override
  protected Optional<MailboxEntry> read(MailboxAddress address) {
    return shared.apply(address);
  }

  @Override
  protected Map<MailboxAddress, MailboxEntry> read(Collection<Long> ids) {
    return mailboxes.entries(ids);
  }
}
