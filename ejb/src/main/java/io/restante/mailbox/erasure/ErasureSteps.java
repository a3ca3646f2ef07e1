package io.restante.mailbox.erasure;

import io.restante.access.service.PrincipalService;
import io.restante.engine.idempotency.AnswerEraser;
import io.restante.engine.idempotency.AnswerOwner;
import io.restante.engine.outbox.DeadOutboxEventEraser;
import io.restante.mailbox.service.MailboxService;
import io.restante.mailbox.store.MailboxNames;
import io.restante.platform.time.Deadline;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The steps of an erasure. Each call is one bounded transaction, and is safe to repeat on any node.
 *
 * <p>A step locks its principals first, and skips those that are gone. Their names may belong to
 * new devices, whose data must stay. Then it locks mailboxes, stored answers or outbox events.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class ErasureSteps {
  /** After this time, a shared transaction begins no further erasure. */
  private static final Duration MAX_SHARED_TIME = Duration.ofSeconds(1);

  @Inject private ErasureStore store;
  @Inject private MailboxService mailboxes;
  @Inject private AnswerEraser answers;
  @Inject private DeadOutboxEventEraser events;
  @Inject private PrincipalService principals;

  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public List<PendingErasure> oldest(int limit) {
    return store.oldest(limit);
  }

  /**
   * Runs {@link #eraseMailbox} for several erasures, by ascending mailbox. Returns the results of
   * those that it has reached.
   */
  public Map<PendingErasure, Boolean> eraseMailboxes(List<PendingErasure> erasures) {
    Comparator<PendingErasure> lockOrder =
        Comparator.comparing(PendingErasure::mailboxId, Comparator.nullsFirst(Long::compare));
    return share(erasures.stream().sorted(lockOrder).toList(), this::eraseMailbox);
  }

  /** Runs {@link #erasePrincipal} for several erasures, as {@link #eraseMailboxes} does. */
  public Map<PendingErasure, Boolean> erasePrincipals(List<PendingErasure> erasures) {
    return share(erasures, this::erasePrincipal);
  }

  /** Ends after the first full batch, so that the transaction stays small. */
  private Map<PendingErasure, Boolean> share(
      List<PendingErasure> erasures, Predicate<PendingErasure> batch) {
    var unused = store.lock(erasures);
    Deadline end = Deadline.in(MAX_SHARED_TIME);
    Map<PendingErasure, Boolean> results = new LinkedHashMap<>();
    for (PendingErasure erasure : erasures) {
      boolean isDone = batch.test(erasure);
      results.put(erasure, isDone);
      if (!isDone || end.isOver()) {
        break;
      }
    }
    return results;
  }

  /** Deletes a batch of the mailbox. Returns true if the mailbox is gone. */
  public boolean eraseMailbox(PendingErasure erasure) {
    return erasure.mailboxId() == null
        || isFinished(erasure)
        || mailboxes.eraseBatch(erasure.mailboxId());
  }

  /** Runs a batch of {@link AnswerEraser#eraseAfter}. */
  public Optional<byte[]> eraseAnswers(List<PendingErasure> erasures, byte[] after) {
    Set<AnswerOwner> owners =
        store.lock(erasures).stream()
            .flatMap(PendingErasure::answerOwners)
            .collect(Collectors.toSet());
    return owners.isEmpty() ? Optional.empty() : answers.eraseAfter(after, owners);
  }

  /** Deletes a batch of dead outbox events and waiting reports. Returns true if none is left. */
  public boolean eraseDeadEvents(List<PendingErasure> erasures) {
    return events.erase(
        MailboxNames.SUBJECT_TYPE,
        store.lock(erasures).stream()
            .filter(erasure -> erasure.mailbox() != null)
            .collect(Collectors.toMap(PendingErasure::mailboxId, PendingErasure::mailbox)));
  }

  /** Returns true if a prepared commit has mail, or if a restore has brought the mailbox back. */
  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public boolean hasMail(PendingErasure erasure) {
    return store.hasMail(erasure);
  }

  /** Deletes a batch of tokens, and with the last one the principal. Returns true if it is gone. */
  public boolean erasePrincipal(PendingErasure erasure) {
    return isFinished(erasure) || principals.eraseBatch(erasure.principalId());
  }

  private boolean isFinished(PendingErasure erasure) {
    return store.lock(List.of(erasure)).isEmpty();
  }
}
