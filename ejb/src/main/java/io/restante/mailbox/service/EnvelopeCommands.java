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
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/**
 * The factory of commands for envelopes. It does everything that needs no lock: it checks grants
 * and limits, finds the mailboxes, and encrypts the bodies.
 */
@ApplicationScoped
public class EnvelopeCommands {

  @Inject private AccessControl access;
  @Inject private MailboxDirectory directory;
  @Inject private EnvelopeEncryption encryption;
  @Inject private MailboxStore store;
  @Inject private ReceiverActivity receivers;
  @Inject private MailboxConfig config;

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
    Map<MailboxAddress, RequestDecision<MailboxEntry>> targets = new HashMap<>();
    Map<MailboxAddress, RequestDecision<Long>> ackTargets = new HashMap<>();
    return new SubmitCommand(
        caller.principalId(),
        requestId,
        submissions.stream()
            .map(submission -> item(caller, submission, targets, ackTargets))
            .toList(),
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
    SubmitCommand.Item item =
        item(caller, RequestDecision.of(submission), new HashMap<>(), new HashMap<>());
    if (item.refusal() != null) {
      throw item.refusal();
    }
    Mailbox mailbox = store.read(item.mailboxId()).orElseThrow(NotFoundException::new);
    mailbox.requireAcceptable(submission, config);
    mailbox.requireCanFit(item.body().length());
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
      Caller caller, MailboxAddress mailbox, LongFunction<CompletionStage<T>> read) {
    return directory.withEntryAsync(
        mailbox,
        () -> receiverEntry(caller, mailbox, directory::require),
        entry -> read.apply(entry.id()));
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

  /**
   * Checks a submission and encrypts its body.
   *
   * @param targets the results for the mailboxes that the request submits to. Each mailbox is
   *     looked up once, and each refusal is audited once
   * @param ackTargets the same for the mailboxes that receive the acknowledgements
   */
  private SubmitCommand.Item item(
      Caller caller,
      RequestDecision<Submission> wanted,
      Map<MailboxAddress, RequestDecision<MailboxEntry>> targets,
      Map<MailboxAddress, RequestDecision<Long>> ackTargets) {
    if (wanted.refusal() != null) {
      return SubmitCommand.Item.refused(wanted.refusal());
    }
    Submission submission = wanted.result();
    RequestDecision<MailboxEntry> target =
        targets.computeIfAbsent(
            submission.mailbox(),
            mailbox -> RequestDecision.from(() -> requireSubmitter(caller, mailbox)));
    if (target.refusal() != null) {
      return SubmitCommand.Item.refused(target.refusal());
    }
    RequestDecision<Long> acknowledgeTo =
        submission.acknowledgeTo() == null
            ? RequestDecision.of(null)
            : ackTargets.computeIfAbsent(
                new MailboxAddress(submission.mailbox().domain(), submission.acknowledgeTo()),
                mailbox -> RequestDecision.from(() -> acknowledgeTo(caller, mailbox)));
    if (acknowledgeTo.refusal() != null) {
      return SubmitCommand.Item.refused(acknowledgeTo.refusal());
    }
    MailboxEntry mailbox = target.result();
    return new SubmitCommand.Item(
        mailbox.id(),
        submission,
        encryption.store(caller.principalId(), submission, mailbox),
        acknowledgeTo.result(),
        null);
  }

  /**
   * Returns the id of the mailbox that receives the acknowledgement. A mailbox from which the
   * sender may not receive is refused like one that does not exist.
   */
  private long acknowledgeTo(Caller caller, MailboxAddress target) {
    try {
      return requireReceiver(caller, target);
    } catch (RestanteException e) {
      if (e.code() != ErrorCode.NOT_FOUND && e.code() != ErrorCode.FORBIDDEN) {
        throw e;
      }
      throw new ValidationFailedException(
          "acknowledgeTo", "must be a mailbox of the same domain from which you may receive");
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
