package io.restante.client.session;

import io.restante.client.error.RestanteClientException;
import io.restante.client.session.store.MessageRow;
import io.restante.client.session.store.SessionStore;
import io.restante.client.session.store.StoreException;
import io.restante.client.session.store.Tombstone;
import io.restante.error.ErrorCode;
import io.restante.mailbox.AcknowledgeResult;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.DiscardStatus;
import io.restante.mailbox.EnvelopeIdentity;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * Commits and discards messages. One transaction replaces the plaintext by a tombstone and makes
 * the envelopes due. After a crash before their acknowledgement, the next start acknowledges them.
 *
 * <p>The envelopes of a discarded message are acknowledged too, so that the server learns neither
 * outcome nor reason.
 */
final class Finalizer {
  /** The server's limit for one request. */
  private static final int BATCH = 100;

  private record Decision(Tombstone tombstone, boolean isFirst) {}

  private final SessionStore store;
  private final Relay relay;
  private final Runnable acknowledgeLater;

  Finalizer(Parts parts, Runnable acknowledgeLater) {
    this.store = parts.store();
    this.relay = parts.relay();
    this.acknowledgeLater = acknowledgeLater;
  }

  CommitResult commit(String sender, UUID id) {
    Decision decision = store.transaction(() -> decide(sender, id, null));
    CommitStatus earlier =
        decision.tombstone().isDiscarded()
            ? CommitStatus.ALREADY_DISCARDED
            : CommitStatus.ALREADY_COMMITTED;
    return new CommitResult(
        sender,
        id,
        decision.isFirst() ? CommitStatus.COMMITTED : earlier,
        tryAcknowledge(decision));
  }

  DiscardResult discard(String sender, UUID id, DiscardReason reason) {
    Objects.requireNonNull(reason);
    Decision decision = store.transaction(() -> decide(sender, id, reason));
    DiscardStatus earlier =
        decision.tombstone().isDiscarded()
            ? DiscardStatus.ALREADY_DISCARDED
            : DiscardStatus.ALREADY_COMMITTED;
    return new DiscardResult(
        sender,
        id,
        decision.isFirst() ? DiscardStatus.DISCARDED : earlier,
        tryAcknowledge(decision));
  }

  /** Acknowledges a batch of due envelopes. Returns false if none was due. */
  boolean acknowledgeDue() {
    List<EnvelopeIdentity> due = store.envelopes().due(BATCH);
    return !due.isEmpty() && !acknowledge(due).isEmpty();
  }

  /**
   * Removes a batch of older copies of undecided messages from the server, without an
   * acknowledgement for their senders. Returns false if none was due.
   */
  boolean removeSuperseded() {
    List<EnvelopeIdentity> due = store.outcomes().due(BATCH);
    if (due.isEmpty()) {
      return false;
    }
    boolean areRemoved = relay.tryAcknowledgeSilently(due);
    store.change(
        () -> {
          for (EnvelopeIdentity envelope : due) {
            store.outcomes().setDue(envelope, false);
            // A copy that stays is tried again with the next copy, or follows the decision.
            if (areRemoved) {
              store.envelopes().deleteSuperseded(envelope);
            }
          }
        });
    return true;
  }

  private Decision decide(String sender, UUID id, DiscardReason reason) {
    Optional<Tombstone> earlier = store.finalized().find(sender, id);
    if (earlier.isPresent()) {
      return new Decision(earlier.get(), false);
    }
    MessageRow message = store.received().find(sender, id).orElseThrow(() -> notFound(id));
    Tombstone tombstone =
        Tombstone.of(reason, message.plaintext(), store.envelopes().lastOf(message.sequence()));
    Arrays.fill(message.plaintext(), (byte) 0);
    store.received().delete(message.sequence());
    store.finalized().add(sender, id, tombstone);
    return new Decision(tombstone, true);
  }

  private boolean tryAcknowledge(Decision decision) {
    try {
      AcknowledgeResult result = acknowledge(List.of(decision.tombstone().envelope())).get(0);
      return result == AcknowledgeResult.COMMITTED
          || result == AcknowledgeResult.ALREADY_COMMITTED
          || result == AcknowledgeResult.ALREADY_DISCARDED;
    } catch (RestanteClientException | StoreException retriedLater) {
      return false;
    } finally {
      acknowledgeLater.run();
    }
  }

  /**
   * Forgets the envelopes for any result. If one has expired or is damaged, its sender sends a
   * copy.
   */
  private List<AcknowledgeResult> acknowledge(List<EnvelopeIdentity> envelopes) {
    List<AcknowledgeResult> results = relay.acknowledge(envelopes);
    store.change(
        () -> {
          store.envelopes().delete(envelopes);
          envelopes.forEach(store.outcomes()::setFinalized);
        });
    return results;
  }

  private static StoreException notFound(UUID id) {
    return new StoreException(
        ErrorCode.NOT_FOUND,
        "The message " + id + " was never received from this sender, or was pruned.");
  }
}
