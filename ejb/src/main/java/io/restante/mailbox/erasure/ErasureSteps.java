package io.restante.mailbox.erasure;

import io.restante.access.service.PrincipalService;
import io.restante.engine.idempotency.AnswerEraser;
import io.restante.engine.idempotency.AnswerOwner;
import io.restante.engine.outbox.DeadOutboxEventEraser;
import io.restante.mailbox.service.MailboxService;
import io.restante.mailbox.store.MailboxNames;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The steps of an erasure. Each call is one bounded transaction, and is safe to repeat on any node.
 *
 * <p>A step locks its principals first, and skips those that are gone. Their names may belong to
 * new devices, whose data must stay. Then it locks mailboxes, stored answers or outbox events. The
 * erasures of a call share each statement.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class ErasureSteps {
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
   * Deletes mailboxes, or a batch of a large one that is alone.
   *
   * @return true for each erasure whose mailbox is gone, and false for one that must continue
   *     alone. Erasures for which the transaction has no room are absent
   */
  public Map<PendingErasure, Boolean> eraseMailboxes(List<PendingErasure> erasures) {
    return share(erasures, PendingErasure::mailboxId, mailboxes::eraseBatch);
  }

  /** Deletes principals with their tokens and grants, as {@link #eraseMailboxes} does. */
  public Map<PendingErasure, Boolean> erasePrincipals(List<PendingErasure> erasures) {
    return share(erasures, PendingErasure::id, principals::eraseBatch);
  }

  /**
   * @param key returns the id of the row to delete, or null if the erasure has none
   */
  private Map<PendingErasure, Boolean> share(
      List<PendingErasure> erasures,
      Function<PendingErasure, Long> key,
      Function<SortedSet<Long>, Map<Long, Boolean>> batch) {
    Set<PendingErasure> open = new HashSet<>(store.lock(erasures));
    open.removeIf(erasure -> key.apply(erasure) == null);
    Map<Long, Boolean> byKey =
        open.isEmpty() ? Map.of() : batch.apply(new TreeSet<>(open.stream().map(key).toList()));
    Map<PendingErasure, Boolean> results = new LinkedHashMap<>();
    for (PendingErasure erasure : erasures) {
      if (!open.contains(erasure)) {
        results.put(erasure, true);
      } else if (byKey.containsKey(key.apply(erasure))) {
        results.put(erasure, byKey.get(key.apply(erasure)));
      }
    }
    return results;
  }

  /**
   * Runs a batch of {@link AnswerEraser#eraseAfter}. If a principal exists after the batch has read
   * an answer, no new device had its name at the read. So the lock may follow the read.
   */
  public Optional<byte[]> eraseAnswers(
      Map<AnswerOwner, List<PendingErasure>> byOwner, byte[] after) {
    return answers.eraseAfter(
        after,
        byOwner.keySet(),
        found ->
            store
                .lock(found.stream().map(byOwner::get).flatMap(List::stream).distinct().toList())
                .stream()
                .flatMap(PendingErasure::answerOwners)
                .collect(Collectors.toSet()));
  }

  /** Deletes a batch of dead outbox events and waiting reports. Returns true if none is left. */
  public boolean eraseDeadEvents(List<PendingErasure> erasures) {
    return events.erase(
        MailboxNames.SUBJECT_TYPE,
        store.lock(erasures).stream()
            .filter(erasure -> erasure.mailbox() != null)
            .collect(Collectors.toMap(PendingErasure::mailboxId, PendingErasure::mailbox)));
  }

  /** Returns the erasures with mail in a prepared commit, or whose mailbox is back. */
  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public Set<PendingErasure> withMail(List<PendingErasure> erasures) {
    return store.withMail(erasures);
  }
}
