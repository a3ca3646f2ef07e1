package io.restante.delivery.mailbox;

import com.github.f4b6a3.uuid.UuidCreator;
import io.restante.delivery.mailbox.ForwardEnvelopesCommand.Item;
import io.restante.delivery.mailbox.ForwardEnvelopesCommand.Send;
import io.restante.engine.body.MessageBody;
import io.restante.engine.command.ItemsCommand;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.resource.MessageVolume;
import io.restante.error.NotFoundException;
import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.service.ForwardReader;
import io.restante.mailbox.service.ForwardReader.Unopened;
import io.restante.mailbox.service.ForwardedContent;
import io.restante.mailbox.service.ForwardedMessage;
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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the batches of {@link MailboxForwarder} without locks, and stores their results. */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class MailboxForwardTransactions {
  /** The headers of a message have fewer bytes. */
  private static final int HEADER_BYTES = 512;

  @Inject private MailboxForwardStore store;
  @Inject private ForwardedMessageStore messages;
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

  /**
   * Returns the next batch of a scan. It counts the messages of the senders after it has read the
   * envelopes. If another node forwards meanwhile, it takes the same oldest envelopes. So both
   * nodes together exceed no share, although the count takes no lock.
   */
  public Batch next(MailboxForward forward, ForwardScan scan) {
    SequenceRange range =
        new SequenceRange(
            Math.max(scan.position() + 1, forward.pending().first()), forward.pending().end());
    ForwardReader.Page read = reader.page(forward.mailboxId(), range, scan.pageSize());
    List<Unopened> all = read.envelopes();
    List<Unopened> wanted =
        all.stream().filter(envelope -> !scan.passes(envelope.head().sender())).toList();
    Set<String> atShare = new HashSet<>();
    List<Item> items = wanted.isEmpty() ? List.of() : items(forward, wanted, atShare);
    return new Batch(
        all.isEmpty()
            ? ForwardPage.EMPTY
            : new ForwardPage(all.getLast().head().sequence(), all.size(), read.hasMore(), atShare),
        new ForwardEnvelopesCommand(forward.mailboxId(), items));
  }

  /** Returns true if one of the senders has freed half of its share in the queue. */
  public boolean hasFreedShare(MailboxForward forward, List<String> senders) {
    return messages
        .share(forward)
        .filter(
            share -> {
              Map<String, MessageVolume> taken = messages.unfinished(share, senders);
              return taken.size() < senders.size()
                  || taken.values().stream().anyMatch(share::isHalfFree);
            })
        .isPresent();
  }

  @TransactionAttribute(TransactionAttributeType.REQUIRED)
  public ForwardedMessageStore.PruneStep prune(ForwardedMessage after, int limit) {
    return messages.prune(after, limit);
  }

  /** Stores results in one transaction. */
  @TransactionAttribute(TransactionAttributeType.REQUIRED)
  public void record(List<MailboxForwardStore.Result> results) {
    results.stream()
        .sorted(Comparator.comparingLong(result -> result.forward().mailboxId()))
        .forEach(result -> store.record(result, clock.instant()));
  }

  /**
   * @param atShare receives the senders whose further envelopes must wait
   */
  private List<Item> items(MailboxForward forward, List<Unopened> envelopes, Set<String> atShare) {
    QueueShare share = messages.share(forward).orElse(null);
    if (share == null) {
      RequestDecision<Send> noQueue = RequestDecision.refused(new NotFoundException());
      return envelopes.stream().map(envelope -> new Item(envelope.head(), noQueue)).toList();
    }
    Map<String, MessageVolume> wanted = new HashMap<>();
    for (Unopened envelope : envelopes) {
      MessageVolume estimate = new MessageVolume(1, envelope.head().bodyBytes() + HEADER_BYTES);
      wanted.merge(envelope.head().sender(), estimate, MessageVolume::plus);
    }
    Map<String, MessageVolume> taken = new HashMap<>(takenNearShare(share, wanted));
    Map<String, String> devices =
        forward.state().deviceNames()
            ? store.deviceNames(forward.mailbox().domain(), wanted.keySet())
            : Map.of();
    List<Item> items = new ArrayList<>();
    for (Unopened envelope : envelopes) {
      String sender = envelope.head().sender();
      if (share.isReachedBy(taken.getOrDefault(sender, MessageVolume.NONE))) {
        atShare.add(sender);
        continue;
      }
      RequestDecision<Optional<PendingEnvelope>> opened =
          reader.open(forward.mailbox(), envelope, forward.state().failing() != null);
      if (opened.refusal() != null || opened.result().isPresent()) {
        RequestDecision<Send> send =
            opened.then(found -> send(forward, found.orElseThrow(), devices.get(sender)));
        items.add(new Item(envelope.head(), send));
        if (send.refusal() == null) {
          taken.merge(sender, new MessageVolume(1, send.result().bytes()), MessageVolume::plus);
        }
      }
    }
    return List.copyOf(items);
  }

  /**
   * Returns the unfinished messages of those senders that the batch could bring to their share. Two
   * cheaper bounds usually show that there is no such sender.
   */
  private Map<String, MessageVolume> takenNearShare(
      QueueShare share, Map<String, MessageVolume> wanted) {
    List<String> senders =
        wanted.keySet().stream()
            .filter(sender -> share.isReachedBy(wanted.get(sender).plus(share.storedByAll())))
            .toList();
    return messages.unfinished(
        share,
        messages.atMost(share, senders).entrySet().stream()
            .filter(bound -> share.isReachedBy(wanted.get(bound.getKey()).plus(bound.getValue())))
            .map(Map.Entry::getKey)
            .toList());
  }

  /**
   * The transaction ensures that an envelope is stored once. So each attempt takes a new random
   * message id, which no other sender can have used.
   */
  private Send send(MailboxForward forward, PendingEnvelope envelope, String device) {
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
            envelope.kind() == EnvelopeKind.ACK ? null : new VerifiedSender(sender, device));
    send.requireNotRefused();
    return new Send(send, messageId, content.bytes().length);
  }
}
