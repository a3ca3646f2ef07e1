package io.restante.mailbox.service;

import io.restante.engine.command.UnitOfWork;
import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.store.EnvelopeDraft;
import io.restante.mailbox.store.Mailbox;
import io.restante.mailbox.store.MailboxSpace;
import io.restante.mailbox.store.WakeUpStore;
import java.util.Map;
import java.util.TreeMap;

/** Decides which of the locked mailboxes of a transaction get an event for their webhook. */
final class WakeUpIntents {
  /** The events of a request with more mailboxes must not delay the others. */
  static final int MAX_MAILBOXES_OF_FIRST_CLASS = 16;

  private final WakeUpStore store;
  private final SenderCounters senders;

  /** For each mailbox, whether only broadcasts have caused its event. */
  private final Map<Long, Boolean> toWake = new TreeMap<>();

  private final Map<Long, Boolean> nearlyFilled = new TreeMap<>();

  WakeUpIntents(WakeUpStore store, SenderCounters senders) {
    this.store = store;
    this.senders = senders;
  }

  /** Notes a new envelope, before it is counted. */
  void add(Mailbox mailbox, EnvelopeDraft draft, boolean isBroadcast) {
    if (mailbox.isWokenBy(draft)) {
      toWake.merge(mailbox.id(), isBroadcast, Boolean::logicalAnd);
    } else if (mailbox.isServedByWebhook() && comesNearLimit(mailbox, draft)) {
      nearlyFilled.merge(mailbox.id(), isBroadcast, Boolean::logicalAnd);
    }
  }

  /** Returns true if a new envelope brings its mailbox, or its sender, near a limit. */
  private boolean comesNearLimit(Mailbox mailbox, EnvelopeDraft draft) {
    MailboxSpace more = draft.room();
    MailboxSpace before = mailbox.pending();
    return (!mailbox.isNearQuota(before) && mailbox.isNearQuota(before.plus(more)))
        || (draft.kind() == EnvelopeKind.MESSAGE
            && senders.comesNearShare(mailbox, draft.sender(), more));
  }

  void addToSavepoint(UnitOfWorkSavepoint savepoint) {
    savepoint.keep(toWake);
    savepoint.keep(nearlyFilled);
  }

  /** Adds the events to the unit of work. */
  void write(Map<Long, Mailbox> locked, UnitOfWork work) {
    store
        .wakingWhenNearlyFull(nearlyFilled.keySet())
        .forEach(id -> toWake.merge(id, nearlyFilled.get(id), Boolean::logicalAnd));
    toWake.forEach((id, isBroadcast) -> work.add(locked.get(id).webhook(work.now(), isBroadcast)));
  }
}
