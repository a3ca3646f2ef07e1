package io.restante.mailbox.service;

import io.restante.engine.body.PageMemory;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.store.EnvelopeDecryption;
import io.restante.mailbox.store.EnvelopeHead;
import io.restante.mailbox.store.PageByteLimit;
import io.restante.mailbox.store.PendingEnvelopeStore;
import io.restante.mailbox.store.StoredEnvelope;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/**
 * Reads pending envelopes for a forward, without locks, and checks no grant. Unlike a pull, it lets
 * the caller open each envelope alone, so that a damaged one fails no other.
 */
@ApplicationScoped
public class ForwardReader {
  @Inject private PendingEnvelopeStore pending;
  @Inject private EnvelopeDecryption decryption;
  @Inject private ReceiverActivity receivers;
  @Inject private Clock clock;

  /** Envelopes by ascending sequence. */
  public record Page(List<Unopened> envelopes, boolean hasMore) {}

  /** An envelope whose body is not decrypted yet. */
  public static final class Unopened {
    private final StoredEnvelope stored;
    private final EnvelopeHead head;

    private Unopened(StoredEnvelope stored) {
      this.stored = stored;
      this.head = stored.head();
    }

    public EnvelopeHead head() {
      return head;
    }
  }

  /**
   * Returns the oldest envelopes of a range, and notes that the receiver is alive.
   *
   * @param range read with an earlier snapshot, so that no envelope is missing: see {@link
   *     EnvelopeReader}
   */
  public Page page(long mailboxId, SequenceRange range, int size) {
    receivers.note(mailboxId);
    List<StoredEnvelope> found =
        pending.pending(
            new PendingEnvelopeStore.Range(
                mailboxId,
                range.first() - 1,
                range.end(),
                null,
                size,
                PageMemory.UNMETERED_BYTES / size),
            clock.instant());
    List<StoredEnvelope> taken = PageByteLimit.FORWARD.cut(found);
    return new Page(
        taken.stream().map(Unopened::new).toList(),
        found.size() == size || taken.size() < found.size());
  }

  /**
   * Returns an envelope with its body. A large body is read only now, so the result is empty if the
   * envelope was finalized meanwhile.
   *
   * @param isRetry true if a damage may be in the log already
   */
  public RequestDecision<Optional<PendingEnvelope>> open(
      MailboxAddress mailbox, Unopened envelope, boolean isRetry) {
    return RequestDecision.from(
        () -> decryption.open(mailbox, List.of(envelope.stored), !isRetry).stream().findFirst());
  }
}
