package io.restante.mailbox.service;

import io.restante.access.Caller;
import io.restante.access.audit.AuditEntry;
import io.restante.access.service.AccessRecheck;
import io.restante.engine.command.BatchLimit;
import io.restante.engine.command.Command;
import io.restante.engine.command.CommandBus;
import io.restante.engine.command.ItemOrder;
import io.restante.engine.idempotency.AnswerOwner;
import io.restante.engine.idempotency.ReplayOptions;
import io.restante.engine.idempotency.ReplayableRequest;
import io.restante.engine.idempotency.WriteAnswer;
import io.restante.engine.notification.LongPollRunner;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.mailbox.AcknowledgeResult;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.DiscardReceipt;
import io.restante.mailbox.EnvelopeIdentity;
import io.restante.mailbox.EnvelopePage;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.PullQuery;
import io.restante.mailbox.Submission;
import io.restante.mailbox.SubmitReceipt;
import io.restante.mailbox.store.MailboxEntry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jboss.logging.MDC;

/**
 * The operations on envelopes for remote callers. Each write is a command of the {@link
 * CommandBus}, and is answered after its commit. Checks that need no lock run on the caller's
 * thread.
 */
@ApplicationScoped
public class EnvelopeService {
  @Inject private CommandBus bus;
  @Inject private EnvelopeReader reader;
  @Inject private SharedPulls pulls;
  @Inject private ReceiverActivity receivers;
  @Inject private LongPollRunner polls;
  @Inject private EnvelopeCommands commands;

  /**
   * Submits envelopes. Each has its own result.
   *
   * @param submissions the valid submissions, and the refusals of the others
   * @param replay how the answer is stored for retries
   */
  public CompletionStage<WriteAnswer<List<RequestDecision<SubmitReceipt>>>> submit(
      Caller caller,
      List<RequestDecision<Submission>> submissions,
      ItemOrder order,
      Optional<ReplayableRequest<List<RequestDecision<SubmitReceipt>>>> replay) {
    String requestId = (String) MDC.get(AuditEntry.REQUEST_ID);
    return bus.buildAndRunItems(
        () ->
            commands
                .submit(
                    caller,
                    requestId,
                    submissions,
                    replay.map(r -> r.on(resource(submissions), false)))
                .inOrder(order));
  }

  /**
   * Commits envelopes. Returns one result for each identity, in their order.
   *
   * @param isSilent whether the senders get no acknowledgement envelopes
   */
  public CompletionStage<WriteAnswer<List<AcknowledgeResult>>> acknowledge(
      Caller caller,
      MailboxAddress mailbox,
      List<EnvelopeIdentity> identities,
      boolean isSilent,
      Optional<ReplayableRequest<List<AcknowledgeResult>>> replay) {
    return onMailbox(
        caller,
        mailbox,
        id ->
            new AcknowledgeCommand(
                mailbox,
                id,
                BatchLimit.require(identities),
                isSilent,
                replay.map(r -> ofReceiver(r, mailbox, false))));
  }

  public CompletionStage<WriteAnswer<DiscardReceipt>> discard(
      Caller caller,
      MailboxAddress mailbox,
      EnvelopeIdentity identity,
      DiscardReason reason,
      Optional<ReplayableRequest<DiscardReceipt>> replay) {
    return onMailbox(
        caller,
        mailbox,
        id ->
            new DiscardCommand(
                mailbox, id, identity, reason, replay.map(r -> ofReceiver(r, mailbox, false))));
  }

  /**
   * Returns the oldest envelopes and commits them. The stored answer is encrypted, because it has
   * their bodies.
   *
   * @param authentication fails if the caller's token is no longer valid
   */
  public CompletionStage<WriteAnswer<List<PendingEnvelope>>> drain(
      Caller caller,
      MailboxAddress mailbox,
      int limit,
      Optional<ReplayableRequest<List<PendingEnvelope>>> replay,
      Runnable authentication) {
    Runnable access =
        () -> AccessRecheck.run(authentication, () -> commands.checkReceiver(caller, mailbox));
    return onMailbox(
            caller,
            mailbox,
            id ->
                new DrainCommand(
                    mailbox, id, limit, access, replay.map(r -> ofReceiver(r, mailbox, true))))
        .thenApply(
            answer -> {
              if (answer.replayed()) {
                access.run();
              }
              return answer;
            });
  }

  /**
   * Returns a page. If the page is empty, the request waits up to {@code wait}, without a thread or
   * a connection.
   *
   * @param authentication fails if the caller's token is no longer valid
   */
  public CompletionStage<EnvelopePage> pull(
      Caller caller, PullQuery query, Duration wait, Runnable authentication) {
    return polls.run(new Pull(caller, query), wait, authentication);
  }

  /**
   * Requires that the mailbox exists and that the caller may receive from it.
   *
   * @return the id of the mailbox. A new mailbox with the same name gets another id
   */
  public long requireReceiver(Caller caller, MailboxAddress mailbox) {
    return commands.requireReceiver(caller, mailbox);
  }

  /** Does the same without the cache, for a link that keeps the id. */
  public long requireReceiverOfCurrent(Caller caller, MailboxAddress mailbox) {
    return commands.requireReceiverOfCurrent(caller, mailbox);
  }

  /**
   * Checks a receiver, and runs its read with the entry of the mailbox. If that mailbox was
   * deleted, looks the name up again, and repeats the read.
   */
  public <T> CompletionStage<T> asReceiver(
      Caller caller, MailboxAddress mailbox, Function<MailboxEntry, CompletionStage<T>> read) {
    return commands.readAsync(caller, mailbox, read);
  }

  /** Does {@link #requireReceiver} for a link that waits, and notes that the receiver is alive. */
  public long requireWaitingReceiver(Caller caller, MailboxAddress mailbox) {
    long id = commands.requireReceiver(caller, mailbox);
    receivers.noteWaiting(id);
    return id;
  }

  public long count(Caller caller, MailboxAddress mailbox, String sender) {
    return reader.count(caller, mailbox, sender);
  }

  /** A pull that is repeated until the page has envelopes. */
  private final class Pull implements LongPollRunner.Poll<EnvelopePage> {
    private final Caller caller;
    private final PullQuery query;

    private Pull(Caller caller, PullQuery query) {
      this.caller = caller;
      this.query = query;
    }

    @Override
    public Optional<Caller> caller() {
      return Optional.of(caller);
    }

    @Override
    public ResourceId resource() {
      return ResourceKind.MAILBOX.resource(commands.requireReceiver(caller, query.mailbox()));
    }

    @Override
    public void check() {
      commands.checkReceiver(caller, query.mailbox());
    }

    @Override
    public CompletionStage<LongPollRunner.Attempt<EnvelopePage>> read(ResourceId mailbox) {
      return pulls.pull(mailbox.id(), query);
    }
  }

  private <T> CompletionStage<WriteAnswer<T>> onMailbox(
      Caller caller, MailboxAddress mailbox, LongFunction<Command<T>> command) {
    return bus.buildAndRun(() -> command.apply(commands.admitReceiver(caller, mailbox)));
  }

  /** Lets the erasure of the mailbox delete the stored answer, whichever principal has received. */
  private static <T> ReplayOptions<T> ofReceiver(
      ReplayableRequest<T> request, MailboxAddress mailbox, boolean encrypted) {
    AnswerOwner owner = AnswerOwner.mailbox(mailbox.domain(), mailbox.mailbox());
    return new ReplayOptions<>(
        request.key().alsoOwnedBy(List.of(owner)),
        request.renderer(),
        mailbox.resource(),
        encrypted);
  }

  private static String resource(List<RequestDecision<Submission>> submissions) {
    Submission single = submissions.size() == 1 ? submissions.get(0).result() : null;
    return single == null ? "mailboxes" : single.mailbox().resource();
  }
}
