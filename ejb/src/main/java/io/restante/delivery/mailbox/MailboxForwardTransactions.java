package io.restante.delivery.mailbox;

import com.github.f4b6a3.uuid.UuidCreator;
import io.restante.delivery.mailbox.ForwardEnvelopesCommand.Item;
import io.restante.engine.body.MessageBody;
import io.restante.engine.command.ItemsCommand;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.service.ForwardReader;
import io.restante.mailbox.service.ForwardReader.Unopened;
import io.restante.mailbox.service.ForwardedContent;
import io.restante.mailbox.service.SequenceRange;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.VerifiedSender;
import io.restante.queue.message.DefaultKey;
import io.restante.queue.service.QueueCommands;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads the batches of {@link MailboxForwarder} without locks, and stores their results. */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class MailboxForwardTransactions {
  @Inject private MailboxForwardStore store;
  @Inject private ForwardReader reader;
  @Inject private QueueCommands sends;
  @Inject private Clock clock;

  /** A page, and the command for those of its envelopes that the scan does not pass. */
  public record Batch(ForwardPage page, ForwardEnvelopesCommand command) {}

  public List<MailboxForwardStore.Backlog> backlogs(long after, int limit) {
    return store.backlogs(after, limit);
  }

  public List<MailboxForward> forwards(Collection<Long> mailboxIds) {
    return store.read(mailboxIds);
  }

  /** Returns the next batch of a scan. */
  public Batch next(MailboxForward forward, ForwardScan scan) {
    SequenceRange range =
        new SequenceRange(
            Math.max(scan.position() + 1, forward.pending().first()), forward.pending().end());
    ForwardReader.Page read = reader.page(forward.mailboxId(), range, scan.pageSize());
    List<Unopened> all = read.envelopes();
    ForwardPage page =
        all.isEmpty()
            ? ForwardPage.EMPTY
            : new ForwardPage(all.getLast().head().sequence(), all.size(), read.hasMore());
    List<Unopened> wanted =
        all.stream().filter(envelope -> !scan.passes(envelope.head().sender())).toList();
    return new Batch(
        page, new ForwardEnvelopesCommand(forward.mailboxId(), items(forward, wanted)));
  }

  /** Stores results in one transaction. */
  @TransactionAttribute(TransactionAttributeType.REQUIRED)
  public void record(List<MailboxForwardStore.Result> results) {
    results.stream()
        .sorted(Comparator.comparingLong(result -> result.forward().mailboxId()))
        .forEach(result -> store.record(result, clock.instant()));
  }

  private List<Item> items(MailboxForward forward, List<Unopened> envelopes) {
    Map<String, String> devices =
        forward.state().deviceNames() && !envelopes.isEmpty()
            ? store.deviceNames(
                forward.mailbox().domain(),
                envelopes.stream().map(each -> each.head().sender()).collect(Collectors.toSet()))
            : Map.of();
    List<Item> items = new ArrayList<>();
    for (Unopened envelope : envelopes) {
      RequestDecision<Optional<PendingEnvelope>> opened =
          reader.open(forward.mailbox(), envelope, forward.state().failing() != null);
      if (opened.refusal() != null || opened.result().isPresent()) {
        items.add(
            new Item(
                envelope.head(),
                opened.then(found -> send(forward, found.orElseThrow(), devices))));
      }
    }
    return items;
  }

  /**
   * The transaction ensures that an envelope is stored once. So each attempt takes a new random
   * message id, which no other sender can have used.
   */
  private ItemsCommand<EnqueueReceipt> send(
      MailboxForward forward, PendingEnvelope envelope, Map<String, String> devices) {
    MessageBody content = ForwardedContent.of(forward.mailbox().mailbox(), envelope);
    String messageId = "envelope-" + UuidCreator.getTimeOrderedEpoch();
    String sender = envelope.sender();
    ItemsCommand<EnqueueReceipt> send =
        sends.enqueue(
            forward.runsAs(),
            OutgoingMessage.builder(forward.queue(), messageId, content.payload())
                .headers(content.headers())
                .contentType(content.contentType())
                .build(),
            DefaultKey.ofGroup(sender),
            envelope.kind() == EnvelopeKind.ACK
                ? null
                : new VerifiedSender(sender, devices.get(sender)));
    send.requireNotRefused();
    return send;
  }
}
