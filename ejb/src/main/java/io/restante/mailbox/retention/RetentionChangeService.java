package io.restante.mailbox.retention;

import com.github.f4b6a3.uuid.UuidCreator;
import io.restante.access.Caller;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.engine.resource.DomainService;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.mailbox.administration.EnvelopeTtlReducer;
import io.restante.mailbox.administration.MailboxPattern;
import io.restante.mailbox.administration.TtlReduction;
import io.restante.platform.database.AfterCommitAction;
import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Clock;
import java.util.List;

/**
 * The operations of administrators on retention changes. Each is audited in its own transaction.
 * {@link RetentionBatchTransaction} does the work in the background.
 */
@Stateless
public class RetentionChangeService {
  @Inject private RetentionChangeStore store;
  @Inject private ConfirmationTokens confirmations;
  @Inject private RetentionRunner runner;
  @Inject private EnvelopeTtlReducer reducer;
  @Inject private DomainService domains;
  @Inject private AccessControl access;
  @Inject private AuditTrail audit;
  @Inject private Clock clock;

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry transaction;

  /** A preview, with the token that confirms it. */
  public record Previewed(RetentionChangeState state, String confirmationToken) {}

  /**
   * A page of changes, newest first.
   *
   * @param position where the next page begins
   */
  public record Page(List<RetentionChangeState> changes, long position, boolean hasMore) {}

  /**
   * Returns what a shorter time to live would do. Changes no envelope. Reads all envelopes of the
   * mailboxes, without locks.
   *
   * @param domain null for all domains
   * @throws ValidationFailedException if the pattern is not valid, or if the settings do not allow
   *     the time to live
   */
  public Previewed preview(Caller caller, String domain, String mailboxPattern, Long ttlSeconds) {
    access.requireAdministrator(caller, "retention-change.preview");
    MailboxPattern pattern = new MailboxPattern(mailboxPattern);
    if (domain != null) {
      Identifiers.require("domain", domain);
      domains.requireId(domain);
    }
    TtlReduction reduction = reducer.newReduction(ttlSeconds);
    RetentionChange change =
        new RetentionChange(
            UuidCreator.getTimeOrderedEpoch().toString(),
            caller.principalId(),
            domain,
            pattern,
            reduction);
    RetentionPreview found = store.add(change, pattern, reduction);
    change.preview(found);
    record(
        caller,
        "retention-change.preview",
        change,
        "mailboxes "
            + pattern.text()
            + ", ttlSeconds "
            + ttlSeconds
            + ", remove "
            + found.remove().count()
            + ", shorten "
            + found.shorten().count());
    return new Previewed(
        change.state(store.mailboxesLeft(change.key())), confirmations.encrypt(change));
  }

  /**
   * Confirms a preview, and starts the change in the background. A repeated confirmation changes
   * nothing.
   *
   * @throws RestanteException TOKEN_INVALID or TOKEN_EXPIRED
   */
  public RetentionChangeState apply(Caller caller, String changeId, String confirmationToken) {
    access.requireAdministrator(caller, "retention-change.apply");
    Identifiers.require("change", changeId);
    if (confirmationToken == null) {
      throw new ValidationFailedException("confirmationToken", "must be present");
    }
    RetentionChange change = store.lock(changeId).orElseThrow(NotFoundException::new);
    confirmations.require(change, caller.principalId(), confirmationToken);
    if (change.apply(clock.instant())) {
      record(caller, "retention-change.apply", change, null);
      transaction.registerInterposedSynchronization(new AfterCommitAction(runner::startSoon));
    }
    return change.state(store.mailboxesLeft(change.key()));
  }

  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public RetentionChangeState get(Caller caller, String changeId) {
    access.requireAdministrator(caller, "retention-change.show");
    Identifiers.require("change", changeId);
    RetentionChange change = store.find(changeId).orElseThrow(NotFoundException::new);
    return change.state(store.mailboxesLeft(change.key()));
  }

  /**
   * Returns a page of changes, newest first.
   *
   * @param before the position of the page before, or {@link Long#MAX_VALUE}
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public Page page(Caller caller, long before, int limit) {
    access.requireAdministrator(caller, "retention-change.list");
    List<RetentionChange> found = store.page(before, limit + 1);
    List<RetentionChange> taken = found.subList(0, Math.min(found.size(), limit));
    return new Page(
        taken.stream().map(change -> change.state(store.mailboxesLeft(change.key()))).toList(),
        taken.isEmpty() ? before : taken.get(taken.size() - 1).key(),
        found.size() > limit);
  }

  private void record(Caller caller, String action, RetentionChange change, String detail) {
    audit.record(
        AuditEntry.of(caller.principalId(), action)
            .in(change.domain())
            .on(change.resource())
            .withDetail(detail));
  }
}
