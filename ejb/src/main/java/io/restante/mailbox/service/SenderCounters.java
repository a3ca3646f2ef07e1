package io.restante.mailbox.service;

import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.engine.resource.MessageVolume;
import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.store.EnvelopeHead;
import io.restante.mailbox.store.Identity;
import io.restante.mailbox.store.Mailbox;
import io.restante.mailbox.store.MailboxSpace;
import io.restante.mailbox.store.SenderStore;
import io.restante.mailbox.store.SenderStore.SenderKey;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tracks how much of its quota each sender uses in the locked mailboxes of a transaction. For a
 * mailbox without a quota per sender (a share), nothing is written, and only a {@linkplain
 * Mailbox#isCrowded crowded} one is read.
 */
final class SenderCounters {
  private final SenderStore store;

  /** The room that the declared envelopes need, by mailbox and sender. */
  private final Map<Long, Map<SenderKey, MailboxSpace>> needed = new HashMap<>();

  private final Map<SenderKey, MailboxSpace> stored = new HashMap<>();
  private final Map<SenderKey, MailboxSpace> changes = new HashMap<>();

  /** The stored and the new envelopes of senders in forwarded mailboxes without a share. */
  private final Map<SenderKey, MailboxSpace> counted = new HashMap<>();

  private final Map<SenderKey, MailboxSpace> added = new HashMap<>();

  SenderCounters(SenderStore store) {
    this.store = store;
  }

  void expect(Identity envelope, long bytes) {
    needed
        .computeIfAbsent(envelope.mailboxId(), id -> new HashMap<>())
        .merge(
            new SenderKey(envelope.mailboxId(), envelope.sender()),
            new MailboxSpace(1, bytes),
            MailboxSpace::plus);
  }

  /** Reads the counters of the declared senders. */
  void read(Collection<Mailbox> locked) {
    load(
        locked.stream()
            .filter(Mailbox::hasShare)
            .flatMap(mailbox -> neededIn(mailbox).keySet().stream()));
  }

  /** Returns true if all declared envelopes are within the shares of their senders. */
  boolean haveRoomForAll(Mailbox mailbox) {
    return neededIn(mailbox).entrySet().stream()
        .allMatch(need -> hasRoom(mailbox, need.getKey().sender(), need.getValue()));
  }

  /** Returns true if a declared sender may take more room. */
  boolean hasRoom(Mailbox mailbox, String sender, MailboxSpace more) {
    if (!mailbox.hasShare()) {
      return !mailbox.isCrowded() || hasRoomInCrowded(mailbox, sender, more);
    }
    MessageVolume reserved = mailbox.reservations().ofKey(sender);
    return mailbox.isWithinShare(
        taken(new SenderKey(mailbox.id(), sender))
            .plus(new MailboxSpace(reserved.messages(), reserved.bytes()))
            .plus(more));
  }

  private boolean hasRoomInCrowded(Mailbox mailbox, String sender, MailboxSpace more) {
    MailboxSpace limit = mailbox.shareIfCrowded();
    SenderKey key = new SenderKey(mailbox.id(), sender);
    MailboxSpace taken =
        counted
            .computeIfAbsent(key, _ -> store.count(key, limit.envelopes() + 1))
            .plus(added.getOrDefault(key, MailboxSpace.NONE));
    MailboxSpace wanted = taken.plus(more);
    return taken.envelopes() == 0
        || (wanted.envelopes() <= limit.envelopes() && wanted.bytes() <= limit.bytes());
  }

  /** Returns true if the room of one more envelope brings a sender near its share. */
  boolean comesNearShare(Mailbox mailbox, String sender, MailboxSpace more) {
    if (!mailbox.hasShare()) {
      return false;
    }
    SenderKey key = new SenderKey(mailbox.id(), sender);
    // The second phase of a prepared commit has not declared its sender.
    load(Stream.of(key));
    return !mailbox.isNearShare(taken(key)) && mailbox.isNearShare(taken(key).plus(more));
  }

  void add(Mailbox mailbox, EnvelopeHead envelope) {
    MailboxSpace room = new MailboxSpace(1, envelope.bodyBytes());
    change(mailbox, envelope, room);
    if (mailbox.isForwarded() && !mailbox.hasShare()) {
      added.merge(new SenderKey(mailbox.id(), envelope.sender()), room, MailboxSpace::plus);
    }
  }

  void subtract(Mailbox mailbox, EnvelopeHead envelope) {
    change(mailbox, envelope, new MailboxSpace(-1, -envelope.bodyBytes()));
  }

  void addToSavepoint(UnitOfWorkSavepoint savepoint) {
    savepoint.keep(changes);
    savepoint.keep(added);
  }

  /**
   * Writes the changed counters.
   *
   * @throws io.restante.error.RestanteException RECOVERY_REQUIRED if one is too low for the removed
   *     envelopes
   */
  void write() {
    if (changes.isEmpty()) {
      return;
    }
    load(changes.keySet().stream());
    Map<SenderKey, MailboxSpace> next =
        changes.keySet().stream().collect(Collectors.toMap(key -> key, this::taken));
    if (!next.values().stream().allMatch(MailboxSpace::isPossible)) {
      throw Mailbox.recoveryRequired();
    }
    store.save(next);
    stored.putAll(next);
    changes.clear();
  }

  private void change(Mailbox mailbox, EnvelopeHead envelope, MailboxSpace change) {
    if (mailbox.hasShare() && envelope.kind() == EnvelopeKind.MESSAGE) {
      changes.merge(new SenderKey(mailbox.id(), envelope.sender()), change, MailboxSpace::plus);
    }
  }

  private Map<SenderKey, MailboxSpace> neededIn(Mailbox mailbox) {
    return needed.getOrDefault(mailbox.id(), Map.of());
  }

  private MailboxSpace taken(SenderKey sender) {
    return stored.get(sender).plus(changes.getOrDefault(sender, MailboxSpace.NONE));
  }

  private void load(Stream<SenderKey> senders) {
    stored.putAll(store.read(senders.filter(sender -> !stored.containsKey(sender)).toList()));
  }
}
