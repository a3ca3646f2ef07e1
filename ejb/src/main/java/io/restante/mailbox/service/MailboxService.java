package io.restante.mailbox.service;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.access.service.DevicePrincipals;
import io.restante.access.service.GrantRevocation;
import io.restante.access.service.KeptGrants;
import io.restante.engine.command.CommandTransaction;
import io.restante.engine.prepared.SendReservations;
import io.restante.engine.resource.ContentDeletion;
import io.restante.engine.resource.DomainService;
import io.restante.engine.resource.ResourceKind;
import io.restante.engine.resource.RetiredSequenceStore;
import io.restante.engine.resource.SequencedState;
import io.restante.engine.resource.UpsertResult;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.identifier.Identifiers;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.MailboxSettings;
import io.restante.mailbox.MailboxState;
import io.restante.mailbox.store.Mailbox;
import io.restante.mailbox.store.MailboxContentEraser;
import io.restante.mailbox.store.MailboxEntry;
import io.restante.mailbox.store.MailboxStore;
import io.restante.platform.change.ChangeTracker;
import io.restante.platform.precondition.Precondition;
import io.restante.platform.precondition.SettingsTag;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The administration of mailboxes. Each change locks the row of the mailbox. If two requests create
 * the same mailbox at once, the second one violates the unique name. It is repeated, and finds the
 * mailbox.
 */
@Stateless
public class MailboxService {
  private static final int SWEEP_SIZE = 500;

  @Inject private RetiredSequenceStore retired;
  @Inject private MailboxStore store;
  @Inject private MailboxContentEraser content;
  @Inject private MailboxSetup setup;
  @Inject private ReceiverActivity receivers;
  @Inject private DomainService domains;
  @Inject private AccessControl access;
  @Inject private DevicePrincipals devices;
  @Inject private GrantRevocation grants;
  @Inject private KeptGrants keptGrants;
  @Inject private AuditTrail audit;
  @Inject private MailboxDirectory directory;
  @Inject private CommandTransaction transaction;
  @Inject private Clock clock;

  /**
   * Creates or changes a mailbox. If it gets its first share, it stays locked while its envelopes
   * are counted. The creation takes two seconds if a device had a mailbox with this name.
   *
   * @param settings returns the new settings for the present ones, or for the defaults
   */
  public UpsertResult<MailboxState> put(
      Caller caller,
      MailboxAddress address,
      Function<MailboxSettings, MailboxSettings> settings,
      Precondition precondition) {
    access.require(caller, Capability.MAILBOX_MANAGE, address);
    Optional<Mailbox> present = store.lockToChange(address);
    require(precondition, address, present);
    MailboxSettings base = present.map(Mailbox::settings).orElseGet(MailboxSettings::defaults);
    MailboxSettings wanted = setup.validate(base, settings);
    if (present.isPresent()) {
      Mailbox mailbox = present.get();
      mailbox.requireConsistent();
      sweepExpired(mailbox);
      setup.change(caller, address, mailbox, wanted);
      return UpsertResult.existing(mailbox.state(address, receivers.lastSeen(mailbox.id())));
    }
    Identifiers.requireNewName("mailbox", address.mailbox());
    long domainId = domains.requireId(address.domain());
    Mailbox mailbox = new Mailbox(domainId, address.mailbox(), wanted, clock.instant());
    store.add(address, mailbox);
    if (devices.find(domainId, address.mailbox()).isPresent()) {
      // The insert has waited for the deletion. Other nodes may still know the device's grants.
      ChangeTracker.awaitAllNodes();
    }
    directory.forget(address);
    audit.record(entry(caller, "mailbox.create", address));
    return UpsertResult.created(mailbox.state(address, null));
  }

  /** Returns the committed state of a mailbox. Reads outside the caller's transaction. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public SequencedState<MailboxState> get(Caller caller, MailboxAddress address) {
    access.requireAny(
        caller, List.of(Capability.MAILBOX_MANAGE, Capability.MAILBOX_INSPECT), address);
    return store
        .findId(address)
        .flatMap(store::read)
        .map(
            mailbox ->
                new SequencedState<>(
                    mailbox.state(address, receivers.lastSeen(mailbox.id())),
                    mailbox.nextSequence() - 1))
        .orElseThrow(NotFoundException::new);
  }

  /**
   * Deletes a mailbox with its tombstones, and the grants of its enrolment. Locks the principal of
   * its device before the mailbox.
   *
   * @throws RestanteException CONFLICT if the mailbox has envelopes and {@code force} is false
   */
  public void delete(Caller caller, MailboxAddress address, ContentDeletion deletion) {
    boolean force = deletion.force();
    access.require(caller, force ? Capability.ADMIN : Capability.MAILBOX_MANAGE, address);
    Optional<Long> id = store.findId(address);
    id.ifPresent(found -> grants.endWithMailbox(caller.principalId(), address, found));
    Optional<Mailbox> present = id.flatMap(store::lockToChange);
    require(deletion.precondition(), address, present);
    Mailbox mailbox = present.orElseThrow(NotFoundException::new);
    if (!force) {
      mailbox.requireConsistent();
      sweepExpired(mailbox);
      if (!mailbox.reservations().isEmpty()) {
        throw SendReservations.conflict(ResourceKind.MAILBOX);
      }
      if (!mailbox.isEmpty()) {
        throw new RestanteException(
            ErrorCode.CONFLICT,
            "The mailbox has envelopes. Finalize them, or delete the mailbox with force=true.");
      }
    }
    deletion.requireNoNewer(
        "envelopes",
        through -> mailbox.nextSequence() - 1 > through || !mailbox.reservations().isEmpty());
    MailboxState last = mailbox.state(address, null);
    String removed =
        "envelopes %d (%d bytes), quarantined %d"
            .formatted(last.pendingCount(), last.pendingBytes(), last.quarantinedCount());
    retired.retire(address, mailbox.nextSequence() - 1);
    store.deleteWithContent(mailbox);
    forget(new TreeSet<>(Set.of(mailbox.id())));
    audit.record(
        entry(caller, force ? "mailbox.delete.force" : "mailbox.delete", address)
            .withDetail(force ? removed : null)
            .withChanges(keptGrants.describe(address)));
  }

  /**
   * Deletes the mailboxes of erased devices with their content. Checks no grant. Only a mailbox
   * that is alone waits for its lock, and loses a batch of its content if it is large.
   *
   * @return true for each mailbox that is gone, and false for one that is large or locked.
   *     Mailboxes for which the transaction has no room are absent
   */
  public Map<Long, Boolean> eraseBatch(SortedSet<Long> ids) {
    SortedSet<Long> locked = new TreeSet<>();
    store.lock(ids, ids.size() == 1).forEach(mailbox -> locked.add(mailbox.id()));
    Map<Long, MailboxAddress> existing = new HashMap<>();
    store.entriesByAddress(ids).forEach((address, entry) -> existing.put(entry.id(), address));

    Map<Long, Boolean> results = new HashMap<>(content.prepareDeletion(locked));
    SortedSet<Long> deleted = new TreeSet<>(locked);
    deleted.removeIf(id -> !results.getOrDefault(id, false));
    retired.forget(deleted.stream().map(existing::get).toList());
    store.deleteWithContent(deleted);
    forget(deleted);
    ids.stream()
        .filter(id -> !locked.contains(id))
        .forEach(id -> results.put(id, !existing.containsKey(id)));
    return results;
  }

  private void forget(SortedSet<Long> deleted) {
    receivers.forget(deleted);
    deleted.forEach(directory::changed);
  }

  /** Reads outside the caller's transaction, whose snapshot may be old. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public Map<MailboxAddress, MailboxEntry> findAll(Collection<MailboxAddress> addresses) {
    return store.findEntries(addresses);
  }

  /** Returns the entries of those mailboxes that exist. */
  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public Map<MailboxAddress, MailboxEntry> entries(Collection<Long> ids) {
    return store.entriesByAddress(ids);
  }

  private static void require(
      Precondition precondition, MailboxAddress address, Optional<Mailbox> locked) {
    precondition.require(
        "mailbox", () -> locked.map(mailbox -> SettingsTag.of(mailbox.state(address, null))));
  }

  private void sweepExpired(Mailbox mailbox) {
    transaction.runWithCaller(
        new MailboxChange<>(
            mailbox.id(),
            mailboxes -> {
              Mailbox locked = mailboxes.mailbox(mailbox.id());
              int swept;
              do {
                swept = mailboxes.sweepExpired(locked, SWEEP_SIZE);
              } while (swept == SWEEP_SIZE);
              do {
                swept = mailboxes.sweepQuarantine(locked, SWEEP_SIZE);
              } while (swept == SWEEP_SIZE);
              return null;
            }));
    store.refresh(mailbox);
  }

  private static AuditEntry entry(Caller caller, String action, MailboxAddress address) {
    return AuditEntry.of(caller.principalId(), action).on(address);
  }
}
