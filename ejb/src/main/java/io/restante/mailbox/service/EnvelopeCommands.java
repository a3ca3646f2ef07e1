package io.restante.mailbox.service;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.engine.command.BatchLimit;
import io.restante.engine.command.ItemOrder;
import io.restante.engine.command.ItemsCommand;
import io.restante.engine.idempotency.ReplayOptions;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Submission;
import io.restante.mailbox.SubmitReceipt;
import io.restante.mailbox.store.EnvelopeEncryption;
import io.restante.mailbox.store.Mailbox;
import io.restante.mailbox.store.MailboxConfig;
import io.restante.mailbox.store.MailboxEntry;
import io.restante.mailbox.store.MailboxStore;
import io.restante.queue.QueueAddress;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The factory of commands for envelopes. It does everything that needs no lock: it checks grants
 * and limits, finds the mailboxes, and encrypts the bodies.
 */
@ApplicationScoped
public class EnvelopeCommands {

  @Inject private AccessControl access;
  @Inject private MailboxDirectory directory;
  @Inject private ReportQueues queues;
  @Inject private EnvelopeEncryption encryption;
  @Inject private MailboxStore store;
  @Inject private ReceiverActivity receivers;
  @Inject private MailboxConfig config;
  @Inject private ForwardedMailboxes forwards;

  /** Returns a command that submits envelopes. */
  public ItemsCommand<SubmitReceipt> submit(
      Caller caller, String requestId, List<RequestDecision<Submission>> submissions) {
    return submit(caller, requestId, submissions, Optional.empty());
  }

  SubmitCommand submit(
      Caller caller,
      String requestId,
      List<RequestDecision<Submission>> submissions,
      Optional<ReplayOptions<List<RequestDecision<SubmitReceipt>>>> replay) {
    BatchLimit.require(submissions);
    List<Submission> wellFormed =
        submissions.stream().map(RequestDecision::result).filter(Objects::nonNull).toList();
    if (wellFormed.stream().map(EnvelopeCommands::target).distinct().count() < wellFormed.size()) {
      throw new ValidationFailedException(
          "items", "must not have the same messageId twice for one mailbox");
    }
    Targets targets = new Targets();
    return new SubmitCommand(
        caller.principalId(),
        requestId,
        submissions.stream().map(submission -> item(caller, submission, targets)).toList(),
        ItemOrder.NONE,
        replay);
  }

  /**
   * Requires that grants and settings allow an envelope. Takes no lock, and ignores whether there
   * is room.
   */
  public void requireAcceptable(Caller caller, Submission submission) {
    MailboxAddress address = submission.mailbox();
    directory.withEntry(
        address, () -> requireSubmitter(caller, address), entry -> acceptable(caller, submission));
  }

  private SubmitCommand.Item acceptable(Caller caller, Submission submission) {
    SubmitCommand.Item item = item(caller, RequestDecision.of(submission), new Targets());
    if (item.refusal() != null) {
      throw item.refusal();
    }
    Mailbox mailbox = store.read(item.mailboxId()).orElseThrow(NotFoundException::new);
    mailbox.requireAcceptable(submission, config);
    mailbox.requireCanFit(item.body().length());
    new ForwardLimits(forwards, Set.of(mailbox.id())).require(mailbox, submission);
    return item;
  }

  /** Requires that the caller may receive from the mailbox. Returns the id of the mailbox. */
  long requireReceiver(Caller caller, MailboxAddress mailbox) {
    return receiverEntry(caller, mailbox, directory::require).id();
  }

  /** Does the same without the cache, for a stream or a link that keeps the id. */
  long requireReceiverOfCurrent(Caller caller, MailboxAddress mailbox) {
    return receiverEntry(caller, mailbox, directory::requireCurrent).id();
  }

  /** Reads for a receiver, with the id of the mailbox. See {@link MailboxDirectory#withEntry}. */
  <T> T read(Caller caller, MailboxAddress mailbox, LongFunction<T> read, Predicate<T> isEmpty) {
    return directory.withEntry(
        mailbox,
        () -> receiverEntry(caller, mailbox, directory::require),
        entry -> read.apply(entry.id()),
        isEmpty);
  }

  <T> CompletionStage<T> readAsync(
      Caller caller, MailboxAddress mailbox, Function<MailboxEntry, CompletionStage<T>> read) {
    return directory.withEntryAsync(
        mailbox, () -> receiverEntry(caller, mailbox, directory::require), read);
  }

  private MailboxEntry receiverEntry(
      Caller caller, MailboxAddress mailbox, Function<MailboxAddress, MailboxEntry> lookup) {
    access.require(caller, Capability.MAILBOX_RECEIVE, mailbox);
    MailboxEntry entry = lookup.apply(mailbox);
    // If the look-up has taken as long as an erasure, it has found the mailbox of a new device.
    if (!access.allows(caller, Capability.MAILBOX_RECEIVE, mailbox)) {
      throw new NotFoundException();
    }
    return entry;
  }

  /** Does the same for a request that finalizes, and notes that the receiver is alive. */
  long admitReceiver(Caller caller, MailboxAddress mailbox) {
    long id = requireReceiver(caller, mailbox);
    receivers.note(id);
    return id;
  }

  /** Throws if {@link #requireReceiver} would refuse a waiting caller now. Audits nothing. */
  public void checkReceiver(Caller caller, MailboxAddress mailbox) {
    if (!access.allows(caller, Capability.MAILBOX_RECEIVE, mailbox)) {
      throw new NotFoundException();
    }
    directory.require(mailbox);
  }

  /** The resources that a request names. Each is looked up once, and each refusal audited once. */
  private static final class Targets {
    final Map<MailboxAddress, RequestDecision<MailboxEntry>> mailboxes = new HashMap<>();
    final Map<MailboxAddress, RequestDecision<Long>> acknowledgeTo = new HashMap<>();
    final Map<QueueAddress, RequestDecision<Long>> reportTo = new HashMap<>();
  }

  private SubmitCommand.Item item(
      Caller caller, RequestDecision<Submission> wanted, Targets targets) {
    if (wanted.refusal() != null) {
      return SubmitCommand.Item.refused(wanted.refusal());
    }
    Submission submission = wanted.result();
    String domain = submission.mailbox().domain();
    RequestDecision<MailboxEntry> target =
        once(targets.mailboxes, submission.mailbox(), mailbox -> requireSubmitter(caller, mailbox));
    if (target.refusal() != null) {
      return SubmitCommand.Item.refused(target.refusal());
    }
    RequestDecision<Long> acknowledgeTo =
        submission.acknowledgeTo() == null
            ? RequestDecision.of(null)
            : once(
                targets.acknowledgeTo,
                new MailboxAddress(domain, submission.acknowledgeTo()),
                mailbox -> acknowledgeTo(caller, mailbox));
    RequestDecision<Long> reportTo =
        submission.reportTo() == null || acknowledgeTo.refusal() != null
            ? RequestDecision.of(null)
            : once(
                targets.reportTo,
                new QueueAddress(domain, submission.reportTo()),
                queue -> reportTo(caller, queue));
    MailboxEntry mailbox = target.result();
    return new SubmitCommand.Item(
        mailbox.id(),
        submission,
        encryption.store(caller.principalId(), submission, mailbox),
        acknowledgeTo.result(),
        reportTo.result(),
        acknowledgeTo.refusal() != null ? acknowledgeTo.refusal() : reportTo.refusal());
  }

  private static <A, T> RequestDecision<T> once(
      Map<A, RequestDecision<T>> known, A address, Function<A, T> lookup) {
    return known.computeIfAbsent(address, same -> RequestDecision.from(() -> lookup.apply(same)));
  }

  /** Returns the id of the mailbox that receives the acknowledgement. */
  private long acknowledgeTo(Caller caller, MailboxAddress target) {
    return reference(
        "acknowledgeTo",
        "must be a mailbox of the same domain from which you may receive",
        () -> requireReceiver(caller, target));
  }

  /** Returns the id of the queue that receives the report. */
  private long reportTo(Caller caller, QueueAddress target) {
    return reference(
        "reportTo",
        "must be a queue of the same domain on which you have queue:enqueue",
        () -> {
          access.require(caller, Capability.QUEUE_ENQUEUE, target);
          return queues.requireId(target);
        });
  }

  /** Refuses a resource that the sender may not use like one that does not exist. */
  private static long reference(String field, String rule, LongSupplier lookup) {
    try {
      return lookup.getAsLong();
    } catch (RestanteException e) {
      if (e.code() != ErrorCode.NOT_FOUND && e.code() != ErrorCode.FORBIDDEN) {
        throw e;
      }
      throw new ValidationFailedException(field, rule);
    }
  }

  /** Requires that the mailbox exists, and that the caller may submit to it. */
  public MailboxEntry requireSubmitter(Caller caller, MailboxAddress mailbox) {
    access.require(caller, Capability.MAILBOX_SUBMIT, mailbox);
    return directory.require(mailbox);
  }

  private static List<String> target(Submission submission) {
    MailboxAddress mailbox = submission.mailbox();
    return List.of(mailbox.domain(), mailbox.mailbox(), submission.messageId());
  }
}
