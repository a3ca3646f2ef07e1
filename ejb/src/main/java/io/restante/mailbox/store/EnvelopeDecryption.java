package io.restante.mailbox.store;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PendingEnvelope;
import io.restante.platform.keys.MissingKeyException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * The decryption of stored envelopes. Bodies that are not in memory are read first. A body is
 * damaged if it cannot be decrypted, or if it does not match its digest.
 */
@ApplicationScoped
public class EnvelopeDecryption {
  private static final Logger LOG = Logger.getLogger(EnvelopeDecryption.class);

  @Inject private EnvelopeStore store;
  @Inject private EnvelopeEncryption encryption;

  /**
   * Returns pending envelopes with their bodies, by ascending sequence. Envelopes that were deleted
   * are left out.
   *
   * @param envelopes of one mailbox, within the limits of one answer
   * @throws RestanteException STORAGE_DAMAGED, with the sequences, if a body is damaged;
   *     UNAVAILABLE if this node lacks the key of one
   */
  public List<PendingEnvelope> open(MailboxAddress mailbox, List<StoredEnvelope> envelopes) {
    return open(mailbox, envelopes, true);
  }

  /**
   * Does the same.
   *
   * @param logsDamage false for a repeated attempt, whose damage is in the log already
   */
  public List<PendingEnvelope> open(
      MailboxAddress mailbox, List<StoredEnvelope> envelopes, boolean logsDamage) {
    List<EnvelopeHead> unread =
        envelopes.stream()
            .filter(envelope -> envelope.body() == null)
            .map(StoredEnvelope::head)
            .toList();
    List<StoredEnvelope> stored =
        Stream.concat(
                envelopes.stream().filter(envelope -> envelope.body() != null),
                store.read(EnvelopeTable.PENDING, unread).stream())
            .sorted(Comparator.comparingLong(envelope -> envelope.head().sequence()))
            .toList();
    List<PendingEnvelope> found = new ArrayList<>(stored.size());
    List<Long> damaged = new ArrayList<>();
    for (StoredEnvelope envelope : stored) {
      encryption
          .decrypt(mailbox, envelope)
          .ifPresentOrElse(
              clear -> found.add(envelope.toPending(clear)),
              () -> {
                if (logsDamage) {
                  report(envelope.head());
                }
                damaged.add(envelope.head().sequence());
              });
    }
    if (!damaged.isEmpty()) {
      throw storageDamaged(damaged);
    }
    return found;
  }

  /**
   * Returns true if the body of a pending envelope is damaged.
   *
   * @throws MissingKeyException if this node lacks its key
   */
  public boolean isDamaged(MailboxAddress mailbox, StoredEnvelope envelope) {
    EnvelopeHead head = envelope.head();
    boolean intact =
        envelope.body() == null
            ? isIntact(mailbox, EnvelopeTable.PENDING, head)
            : encryption.decrypt(mailbox, envelope).isPresent();
    if (!intact) {
      report(head);
    }
    return !intact;
  }

  /**
   * Returns false if the body of a pending envelope is damaged, or if this node lacks its key. Logs
   * nothing, because lists call it again and again. An envelope that was just finalized is not
   * damaged.
   */
  public boolean canRead(MailboxAddress mailbox, StoredEnvelope envelope) {
    try {
      List<StoredEnvelope> whole =
          envelope.body() == null
              ? store.read(EnvelopeTable.PENDING, List.of(envelope.head()))
              : List.of(envelope);
      return whole.stream().allMatch(found -> encryption.decrypt(mailbox, found).isPresent());
    } catch (MissingKeyException e) {
      return false;
    }
  }

  /**
   * Returns true if the body of a quarantined envelope is not damaged any more.
   *
   * @throws MissingKeyException if this node lacks its key
   */
  public boolean isIntactInQuarantine(MailboxAddress mailbox, EnvelopeHead envelope) {
    return isIntact(mailbox, EnvelopeTable.QUARANTINED, envelope);
  }

  /** Returns the error for damaged envelopes. Its message ends with their sequences. */
  public static RestanteException storageDamaged(Collection<Long> sequences) {
    return new RestanteException(
        ErrorCode.STORAGE_DAMAGED,
        "Damaged envelopes cannot be read. Report them to your administrator: sequence "
            + sequences.stream().sorted().map(String::valueOf).collect(Collectors.joining(", "))
            + ".");
  }

  private boolean isIntact(MailboxAddress mailbox, EnvelopeTable table, EnvelopeHead envelope) {
    Optional<StoredEnvelope> stored = store.read(table, List.of(envelope)).stream().findFirst();
    return stored.flatMap(found -> encryption.decrypt(mailbox, found)).isPresent();
  }

  private static void report(EnvelopeHead envelope) {
    LOG.errorf(
        "The envelope with sequence %d of the mailbox with id %d is damaged.",
        envelope.sequence(), envelope.mailboxId());
  }
}
