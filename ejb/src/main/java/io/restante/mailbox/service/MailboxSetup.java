package io.restante.mailbox.service;

import io.restante.access.Caller;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.MailboxSettings;
import io.restante.mailbox.store.Mailbox;
import io.restante.mailbox.store.MailboxConfig;
import io.restante.mailbox.store.MailboxStore;
import io.restante.mailbox.store.SenderStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Validates and stores the settings of mailboxes in the caller's transaction, and checks no grant.
 * This is no session bean, so that a refusal does not roll back the other items of a batch.
 */
@ApplicationScoped
public class MailboxSetup {

  @Inject private MailboxStore store;
  @Inject private SenderStore senders;
  @Inject private MailboxDirectory directory;
  @Inject private MailboxConfig config;
  @Inject private AuditTrail audit;
  @Inject private Clock clock;

  /** Returns the settings after a request, or refuses them. */
  public MailboxSettings validate(
      MailboxSettings current, Function<MailboxSettings, MailboxSettings> request) {
    MailboxSettings wanted = request.apply(config.within(current));
    config.requireAllowed(wanted);
    return wanted;
  }

  /** Changes a locked mailbox, and audits the change. A refusal changes nothing. */
  public void change(
      Caller caller, MailboxAddress address, Mailbox mailbox, MailboxSettings wanted) {
    MailboxSettings before = mailbox.settings();
    boolean hadShare = mailbox.hasShare();
    mailbox.change(wanted);
    if (mailbox.hasShare() != hadShare) {
      senders.recount(mailbox.id());
    }
    directory.changed(mailbox.id());
    audit.record(
        AuditEntry.of(caller.principalId(), "mailbox.change")
            .on(address)
            .withChanges(before, mailbox.settings()));
  }

  /** Creates mailboxes of one domain with three statements. */
  public List<Mailbox> createAll(long domainId, Map<MailboxAddress, MailboxSettings> wanted) {
    Instant now = clock.instant();
    wanted.keySet().forEach(directory::forget);
    SortedMap<MailboxAddress, Mailbox> added =
        new TreeMap<>(Comparator.comparing(MailboxAddress::mailbox));
    wanted.forEach(
        (address, settings) ->
            added.put(address, new Mailbox(domainId, address.mailbox(), settings, now)));
    return store.addAll(domainId, added);
  }
}
