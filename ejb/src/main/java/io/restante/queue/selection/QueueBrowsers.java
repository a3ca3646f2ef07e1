package io.restante.queue.selection;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.Protection;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.engine.body.ContentRedactor;
import io.restante.engine.body.EncryptedBody;
import io.restante.engine.body.MessageBody;
import io.restante.engine.body.PageLimit;
import io.restante.engine.body.ProtectedContent;
import io.restante.engine.command.CommandTransaction;
import io.restante.engine.selector.Selector;
import io.restante.engine.selector.SelectorTimer;
import io.restante.error.NotFoundException;
import io.restante.platform.time.ClockReading;
import io.restante.platform.time.Deadline;
import io.restante.platform.time.ExpiryClock;
import io.restante.queue.MessageState;
import io.restante.queue.QueueAddress;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.intake.IntakeStore;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.service.LockedQueue;
import io.restante.queue.service.QueueChangeCommand;
import io.restante.queue.service.QueueDirectory;
import io.restante.queue.store.MessageEncryption;
import io.restante.queue.store.MessageListStore;
import io.restante.queue.store.MessageStore;
import io.restante.queue.store.QueueEntry;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the ready messages of a queue in the order of their sequences. It locks and leases nothing.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class QueueBrowsers {
  private static final int PAGE_SIZE = ReceiveRequest.MAX_MESSAGES;

  @Inject private AccessControl access;
  @Inject private ProtectedContent protectedContent;
  @Inject private QueueDirectory directory;
  @Inject private IntakeStore intake;
  @Inject private CommandTransaction transaction;
  @Inject private MessageStore messages;
  @Inject private MessageListStore lists;
  @Inject private MessageHeadReader heads;
  @Inject private MessageEncryption encryption;
  @Inject private AuditTrail audit;
  @Inject private ExpiryClock clock;

  /**
   * An open browser.
   *
   * @param selector null for all messages
   * @param last the last sequence that the queue had at the start
   */
  public record Browser(QueueEntry queue, Selector selector, long last) {}

  /** A message as the caller may see it. */
  public record BrowsedMessage(QueueMessage message, MessageBody body, boolean isRedacted) {}

  /**
   * The next messages of a browser.
   *
   * @param position the next page begins after this sequence
   */
  public record Page(List<BrowsedMessage> messages, long position, int neededMemory) {}

  /** Opens a browser, and audits that. */
  public Browser open(Caller caller, QueueAddress address, Selector selector) {
    access.require(caller, Capability.QUEUE_READ, address);
    QueueEntry queue = directory.requireCurrent(address);
    if (intake.backlog(queue.id(), clock.read().now()).isPresent()) {
      // The messages that applications have committed have no sequence before a command takes them
      // in.
      transaction.runWithCaller(new QueueChangeCommand<>(queue, LockedQueue::now));
    }
    audit.recordAlone(AuditEntry.of(caller.principalId(), "queue.browse").on(address));
    return new Browser(
        queue, selector, lists.last(queue.id()).map(QueueMessage::sequence).orElse(0L));
  }

  /**
   * Looks at the next 100 messages for a limited time, and returns those that are ready and match.
   * The page may be empty before the end. A damaged message is left out.
   */
  public Page page(Caller caller, Browser browser, long after, PageLimit limit) {
    QueueAddress address = browser.queue().address();
    access.require(caller, Capability.QUEUE_READ, address);
    QueueEntry queue = directory.require(address);
    if (queue.id() != browser.queue().id()) {
      throw new NotFoundException();
    }
    Protection hidden = protectedContent.hiddenFrom(caller, queue.address(), queue.protection());
    MessageListStore.SearchResult found = matches(browser, after, hidden);
    List<QueueMessage> taken = new ArrayList<>();
    long bytes = 0;
    for (QueueMessage next : found.messages()) {
      if (taken.size() == limit.request().maxMessages() || !limit.fits(bytes, next.bytes())) {
        return new Page(
            show(taken, caller, queue), next.sequence() - 1, taken.isEmpty() ? next.bytes() : 0);
      }
      taken.add(next);
      bytes += next.bytes();
    }
    return new Page(show(taken, caller, queue), found.end(), 0);
  }

  private MessageListStore.SearchResult matches(Browser browser, long after, Protection hidden) {
    MessageListStore.SearchResult found =
        lists.unfinishedUpTo(browser.queue().id(), after, browser.last(), PAGE_SIZE);
    ClockReading time = clock.read();
    List<QueueMessage> ready =
        found.messages().stream().filter(message -> isReady(message, time)).toList();
    if (browser.selector() == null) {
      return new MessageListStore.SearchResult(ready, found.end(), false);
    }
    MessageHeadReader.Step step = heads.first(ready, found.end());
    QueueSelector selector = new QueueSelector(browser.selector(), hidden);
    Set<MessageKey> selected = new HashSet<>();
    long last = step.last();
    Deadline end = Deadline.in(SelectorTimer.LIMIT);
    for (MessageHeadReader.MessageWithHead read : step.read()) {
      if (selector.selects(read)) {
        selected.add(read.message().key());
      }
      if (end.isOver()) {
        last = read.message().sequence();
        break;
      }
    }
    return new MessageListStore.SearchResult(
        ready.stream().filter(message -> selected.contains(message.key())).toList(), last, false);
  }

  /** A message whose delay is over is ready, even if no command has changed its row yet. */
  private static boolean isReady(QueueMessage message, ClockReading time) {
    return !message.isExpired(time.expiryTime())
        && (message.state() == MessageState.READY
            || (message.state() == MessageState.SCHEDULED && message.isDue(time.now())));
  }

  /** Checks the grants after the read of the bodies, which may have waited. */
  private List<BrowsedMessage> show(List<QueueMessage> taken, Caller caller, QueueEntry queue) {
    Map<MessageKey, EncryptedBody> bodies =
        messages.bodies(taken.stream().map(QueueMessage::key).toList());
    access.require(caller, Capability.QUEUE_READ, queue.address());
    Protection hidden = protectedContent.hiddenFrom(caller, queue.address(), queue.protection());
    List<BrowsedMessage> shown = new ArrayList<>();
    for (QueueMessage message : taken) {
      Optional.ofNullable(bodies.get(message.key()))
          .flatMap(body -> encryption.decrypt(message.key().queueId(), message.messageId(), body))
          .map(body -> hidden.isEmpty() ? body : ContentRedactor.apply(hidden, body))
          .ifPresent(body -> shown.add(new BrowsedMessage(message, body, !hidden.isEmpty())));
    }
    return shown;
  }
}
