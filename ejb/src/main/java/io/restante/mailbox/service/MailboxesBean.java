package io.restante.mailbox.service;

import io.restante.access.Caller;
import io.restante.access.audit.AuditEntry;
import io.restante.access.service.CallerInterceptor;
import io.restante.engine.command.BatchLimit;
import io.restante.engine.command.Command;
import io.restante.engine.command.CommandTransaction;
import io.restante.engine.command.RebuildableCommand;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.installation.RefusedWhileRestored;
import io.restante.mailbox.AcknowledgeResult;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.DiscardReceipt;
import io.restante.mailbox.EnvelopeIdentity;
import io.restante.mailbox.EnvelopePage;
import io.restante.mailbox.EnvelopeStatus;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Mailboxes;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.PendingListPage;
import io.restante.mailbox.PendingListQuery;
import io.restante.mailbox.PullQuery;
import io.restante.mailbox.Submission;
import io.restante.mailbox.SubmitReceipt;
import io.restante.platform.database.StartupGateInterceptor;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.database.pool.CallersConnectionInterceptor;
import io.restante.platform.flush.FlushInterceptor;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptors;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jboss.logging.MDC;

/**
 * Implements {@link Mailboxes} for applications on the server. Its commands run in the caller's
 * transaction, not in shared batches.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.SUPPORTS)
@Interceptors({
  StartupGateInterceptor.class,
  CallerInterceptor.class,
  RefusedWhileRestored.class,
  FlushInterceptor.class,
  CallersConnectionInterceptor.class
})
public class MailboxesBean implements Mailboxes {
  @Inject private EnvelopeCommands commands;
  @Inject private CommandTransaction transaction;
  @Inject private TransactionRetry retry;
  @Inject private EnvelopeReader reader;
  @Inject private EnvelopeStatusReader statuses;
  @Inject private PendingEnvelopeList pending;

  @Override
  public SubmitReceipt submit(Caller caller, Submission submission) {
    String requestId = (String) MDC.get(AuditEntry.REQUEST_ID);
    return run(() -> commands.submit(caller, requestId, List.of(RequestDecision.of(submission))))
        .get(0)
        .require();
  }

  @Override
  @FlushInterceptor.Reads
  public EnvelopePage pull(Caller caller, PullQuery query) {
    return reader.page(caller, query);
  }

  @Override
  @FlushInterceptor.Reads
  public long count(Caller caller, MailboxAddress mailbox, String sender) {
    return reader.count(caller, mailbox, sender);
  }

  @Override
  @FlushInterceptor.Reads
  public Optional<EnvelopeStatus> status(
      Caller caller, MailboxAddress mailbox, String messageId, String sender) {
    return statuses.find(caller, mailbox, messageId, sender);
  }

  @Override
  @FlushInterceptor.Reads
  public PendingListPage listPending(Caller caller, PendingListQuery query) {
    return pending.page(caller, query);
  }

  @Override
  public List<AcknowledgeResult> acknowledge(
      Caller caller, MailboxAddress mailbox, List<EnvelopeIdentity> identities) {
    return run(
        () ->
            new AcknowledgeCommand(
                mailbox,
                commands.admitReceiver(caller, mailbox),
                BatchLimit.require(identities),
                false,
                Optional.empty()));
  }

  @Override
  public DiscardReceipt discard(
      Caller caller, MailboxAddress mailbox, EnvelopeIdentity identity, DiscardReason reason) {
    return run(
        () ->
            new DiscardCommand(
                mailbox,
                commands.admitReceiver(caller, mailbox),
                identity,
                reason,
                Optional.empty()));
  }

  @Override
  public List<PendingEnvelope> drain(Caller caller, MailboxAddress mailbox, int limit) {
    return run(
        () ->
            new DrainCommand(
                mailbox,
                commands.admitReceiver(caller, mailbox),
                PullQuery.requireLimit(limit),
                () -> commands.checkReceiver(caller, mailbox),
                Optional.empty()));
  }

  private <T> T run(Supplier<Command<T>> factory) {
    Command<T> command = RebuildableCommand.of(factory);
    return retry.call(() -> transaction.runWithCaller(command));
  }
}
