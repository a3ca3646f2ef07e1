package io.restante.queue.administration;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.Protection;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.engine.body.EncryptedBody;
import io.restante.engine.body.MessageBody;
import io.restante.engine.body.PageMemory;
import io.restante.engine.body.ProtectedContent;
import io.restante.engine.command.AllOrNothingCommand;
import io.restante.engine.command.CommandTransaction;
import io.restante.engine.command.RebuildableCommand;
import io.restante.engine.failure.FailureDetailStore;
import io.restante.engine.failure.FailureKey;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.resource.HolderStore;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.identifier.Ids;
import io.restante.platform.list.ListChunks;
import io.restante.platform.precondition.Precondition;
import io.restante.platform.precondition.SettingsTag;
import io.restante.platform.time.ExpiryClock;
import io.restante.queue.MessageState;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueueOrdering;
import io.restante.queue.QueuePolicy;
import io.restante.queue.QueueState;
import io.restante.queue.intake.IntakeStore;
import io.restante.queue.message.LeaseObstacle;
import io.restante.queue.message.LeaseRateLimiter;
import io.restante.queue.message.MessageDetails;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.redrive.RedriveToSourceFactory;
import io.restante.queue.service.MessageChange;
import io.restante.queue.service.MessageChangeCommands;
import io.restante.queue.service.QueueChangeCommand;
import io.restante.queue.store.MessageFilter;
import io.restante.queue.store.MessageListStore;
import io.restante.queue.store.MessagePlaceStore;
import io.restante.queue.store.MessageStore;
import io.restante.queue.store.ProducerMessageId;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import io.restante.queue.subqueue.SubqueueBulkStore;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The operations of administrators on single messages, and purges. Reads lock and change nothing.
 * Each change locks the counters of the queue, and is audited in its transaction.
 */
@Stateless
public class MessageAdministration {
  /** The number of messages that a batch of a purge reads. */
  static final int PURGE_BATCH_SIZE = 500;

  @Inject private HolderStore holders;
  @Inject private QueueStore store;
  @Inject private MessageStore messages;
  @Inject private MessageListStore lists;
  @Inject private IntakeStore intake;
  @Inject private MessagePlaceStore places;
  @Inject private SubqueueBulkStore subqueues;
  @Inject private FailureDetailStore.OfQueues failures;
  @Inject private CommandTransaction transaction;
  @Inject private AccessControl access;
  @Inject private MessageContentReader contents;
  @Inject private MessageChangeCommands commands;
  @Inject private RedriveToSourceFactory returns;
  @Inject private ProtectedContent protectedContent;
  @Inject private AuditTrail audit;
  @Inject private ExpiryClock clock;

  /** Returns a message, and the reason why it cannot be leased. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public MessageDetails inspect(Caller caller, QueueAddress queue, String messageId) {
    QueueEntry entry = require(caller, Capability.QUEUE_INSPECT, queue);
    QueueMessage message = find(entry, messageId).message();
    QueueState state = store.read(entry).orElseThrow(NotFoundException::new);
    return withPrincipal(message)
        .details(
            obstacle(entry, state, message),
            failures(caller, entry, List.of(message)).get(message.failure()));
  }

  /** Returns the largest subqueues of a queue. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public SubqueueBulkStore.LargestSubqueues subqueues(Caller caller, QueueAddress queue) {
    return subqueues.largest(require(caller, Capability.QUEUE_INSPECT, queue).id());
  }

  /** Requires that the caller may see the messages of a queue. Returns the id of the queue. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public long requireInspector(Caller caller, QueueAddress queue) {
    return require(caller, Capability.QUEUE_INSPECT, queue).id();
  }

  /** Requires that the caller may see the dead letters of a queue. Returns the id of the queue. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public long requireReader(Caller caller, QueueAddress queue) {
    return require(caller, Capability.DEADLETTER_READ, queue).id();
  }

  /**
   * The messages of a page.
   *
   * @param explained whether each has the reason why it cannot be leased
   */
  public record ListOptions(MessageFilter filter, boolean explained, int limit) {}

  /**
   * Returns messages in the order in which they were sent.
   *
   * @param after the position of the page before, or 0
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public MessagePage list(Caller caller, QueueAddress queue, ListOptions listing, long after) {
    QueueEntry entry = require(caller, Capability.QUEUE_INSPECT, queue);
    long id = entry.id();
    int limit = listing.limit();
    QueueState state =
        listing.explained() ? store.read(entry).orElseThrow(NotFoundException::new) : null;
    Function<List<QueueMessage>, List<MessageDetails>> details =
        found -> details(caller, entry, found, state);
    if (listing.filter().selectsAll()) {
      return page(lists.page(id, after, limit + 1), details, after, limit, QueueMessage::sequence);
    }
    MessageListStore.SearchResult found =
        lists.searchCommitted(id, listing.filter(), after, limit + 1, clock.laterTime());
    return found.messages().size() > limit
        ? page(found.messages(), details, after, limit, QueueMessage::sequence)
        : new MessagePage(details.apply(found.messages()), found.end(), !found.complete());
  }

  /**
   * Returns dead letters in the order in which they were parked.
   *
   * @param after the position of the page before, or 0. Among the pending dead letters, it is the
   *     complement of a sequence, and so negative
   * @param includePending whether the pending dead letters follow, in the order of their sends
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public MessagePage deadLetters(
      Caller caller, QueueAddress queue, long after, int limit, boolean includePending) {
    QueueEntry entry = require(caller, Capability.DEADLETTER_READ, queue);
    long id = entry.id();
    Function<List<QueueMessage>, List<MessageDetails>> details =
        found -> details(caller, entry, found, null);
    List<QueueMessage> dead =
        after < 0 ? List.of() : places.deadLetters(id, after, Long.MAX_VALUE, limit + 1);
    if (!includePending || dead.size() > limit || !store.counters(id).mayHavePendingDeadLetters()) {
      return page(dead, details, after, limit, QueueMessage::place);
    }
    MessageListStore.SearchResult pending =
        lists.search(
            id,
            MessageFilter.of(MessageState.PENDING_DEAD_LETTER),
            after < 0 ? ~after : 0,
            limit + 1 - dead.size());
    List<QueueMessage> all = Stream.concat(dead.stream(), pending.messages().stream()).toList();
    return all.size() > limit
        ? page(
            all,
            details,
            after,
            limit,
            last -> last.state() == MessageState.DEAD_LETTERED ? last.place() : ~last.sequence())
        : new MessagePage(details.apply(all), ~pending.end(), !pending.complete());
  }

  /**
   * The content of a message.
   *
   * @param redacted the parts that were left out, or null
   */
  public record Content(MessageBody body, Protection redacted) {}

  /**
   * Returns the content of an unfinished message, after it has stored an audit record.
   *
   * @throws RestanteException NOT_FOUND if the message is finished; STORAGE_DAMAGED
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public Content read(Caller caller, QueueAddress queue, String messageId) {
    QueueEntry entry = require(caller, Capability.QUEUE_READ, queue);
    FoundMessage found = find(entry, messageId);
    QueueMessage message = found.message();
    return contents.show(
        caller,
        entry,
        found.inIntake() != null
            ? new MessageStore.Deliverable(message, found.inIntake())
            : messages.currentWithBodies(List.of(message)).get(message.key()));
  }

  /**
   * Requires that the caller may see dead letters with their content. Returns the id of the queue.
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public long requireContentReader(Caller caller, QueueAddress queue) {
    return requireContent(caller, queue).id();
  }

  /** The list of messages shows the same fields, so its grant is enough. */
  private QueueEntry requireContent(Caller caller, QueueAddress queue) {
    access.requireAny(caller, List.of(Capability.DEADLETTER_READ, Capability.QUEUE_INSPECT), queue);
    return require(caller, Capability.QUEUE_READ, queue);
  }

  /**
   * The dead letters of a page with content.
   *
   * @param reason only dead letters with this reason; null for any
   */
  public record ContentOptions(String reason, boolean includePending, int limit) {}

  /**
   * A page of dead letters.
   *
   * @param contents the content or the refusal of each dead letter
   */
  public record ContentPage(MessagePage page, List<RequestDecision<Content>> contents) {}

  /**
   * Returns dead letters with the content that {@link #read} returns. They have the order of their
   * sends, so that a caller can send them again in this order. The page has at most {@link
   * PageMemory#UNMETERED_BYTES}, or one larger message.
   *
   * @param after the position of the page before, or 0. It is a sequence, and among the pending
   *     dead letters its complement
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public ContentPage deadLettersWithContent(
      Caller caller, QueueAddress queue, ContentOptions listing, long after) {
    QueueEntry entry = requireContent(caller, queue);
    boolean isAtPending = after < 0;
    MessageState state =
        isAtPending ? MessageState.PENDING_DEAD_LETTER : MessageState.DEAD_LETTERED;
    MessageListStore.SearchResult search =
        lists.search(
            entry.id(),
            new MessageFilter(state, null, null, listing.reason()),
            isAtPending ? ~after : after,
            listing.limit() + 1);
    List<QueueMessage> found = search.messages();
    List<QueueMessage> taken =
        ListChunks.firstWithin(
            found.subList(0, Math.min(found.size(), listing.limit())),
            QueueMessage::bytes,
            PageMemory.UNMETERED_BYTES);
    boolean isCut = taken.size() < found.size();
    long end = isCut ? taken.getLast().sequence() : search.end();
    boolean hasMore = isCut || !search.complete();
    boolean pendingFollow =
        !hasMore
            && !isAtPending
            && listing.includePending()
            && store.counters(entry.id()).mayHavePendingDeadLetters();
    long position = isAtPending ? ~end : end;
    return new ContentPage(
        new MessagePage(
            details(caller, entry, taken, null),
            pendingFollow ? ~0L : position,
            hasMore || pendingFollow),
        contents.read(caller, entry, taken));
  }

  /**
   * Redrives, cancels or parks a message.
   *
   * @throws RestanteException REVISION_CONFLICT, whose text has the present state of the message;
   *     CONFLICT if this state does not allow the change; RESOURCE_EXHAUSTED if there is no room to
   *     park it
   */
  public MessageDetails change(Caller caller, MessageChange change) {
    return transaction
        .runWithCaller(
            RebuildableCommand.of(() -> new AllOrNothingCommand<>(commands.change(caller, change))))
        .get(0);
  }

  /** Redrives a message to another queue. Returns the message that stays, which is cancelled. */
  public MessageDetails move(Caller caller, MessageChange redrive, QueueAddress to) {
    return transaction.runWithCaller(commands.move(caller, redrive, to));
  }

  /** Redrives a copy to its source. Returns the copy, which is cancelled. */
  public MessageDetails returnToSource(Caller caller, MessageChange redrive) {
    return transaction.runWithCaller(returns.one(caller, redrive));
  }

  /**
   * Requires that the queue meets a precondition, after this transaction has changed one of its
   * messages. The change has locked the queue, so the name cannot belong to a successor.
   */
  @TransactionAttribute(TransactionAttributeType.MANDATORY)
  public void requireChangedQueue(QueueAddress queue, Precondition precondition) {
    precondition.require(
        "queue", () -> store.find(queue).flatMap(store::read).map(SettingsTag::of));
  }

  /** Returns a queue that the caller may purge, and that meets the precondition. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public QueueEntry requirePurgeable(Caller caller, QueueAddress queue, Precondition precondition) {
    access.require(caller, Capability.QUEUE_MANAGE, queue);
    Optional<QueueEntry> entry = store.find(queue);
    precondition.require("queue", () -> entry.flatMap(store::read).map(SettingsTag::of));
    return entry.orElseThrow(NotFoundException::new);
  }

  /** Counts the waiting messages within the sequence and the time of a purge, without a lock. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public long countWaiting(QueueEntry queue, PurgeLimit limit) {
    return lists.countWaiting(queue.id(), limit.through(), limit.before());
  }

  /**
   * Runs one batch of a purge in its own transaction.
   *
   * @param isCountValid whether no more messages waited at its start than the caller has seen
   */
  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public PurgeBatch purge(
      QueueEntry entry, PurgeLimit limit, boolean isCountValid, PurgeBatch last) {
    Instant before = limit.before();
    return transaction.runWithCaller(
        new QueueChangeCommand<>(
            entry,
            locked -> {
              List<QueueMessage> found =
                  lists.unfinished(entry.id(), last.after(), PURGE_BATCH_SIZE).stream()
                      .filter(message -> limit.includes(message.sequence()))
                      .toList();
              long purged = 0;
              long returned = 0;
              for (QueueMessage message : found) {
                if (limit.allowsMoreThan(last.purged() + purged)
                    && !limit.mayBeUnseen(message, isCountValid)) {
                  purged += locked.actions().purge(message, before) ? 1 : 0;
                } else if (message.isWaiting() && !message.enqueuedAt().isAfter(before)) {
                  returned++;
                }
              }
              long ofIntake = limit.through() == null ? locked.admission().purgeIntake(before) : 0;
              return last.next(found, before, purged + ofIntake, returned);
            }));
  }

  public void auditPurge(Caller caller, QueueAddress queue, Instant before, long purged) {
    audit.record(
        AuditEntry.of(caller.principalId(), "queue.purge")
            .on(queue)
            .withDetail("before " + before + ", purged " + purged));
  }

  private QueueEntry require(Caller caller, Capability needed, QueueAddress queue) {
    access.require(caller, needed, queue);
    return store.find(queue).orElseThrow(NotFoundException::new);
  }

  /**
   * A message.
   *
   * @param inIntake its body while it waits in the intake, and otherwise null
   */
  private record FoundMessage(QueueMessage message, EncryptedBody inIntake) {}

  /** A batch may take the message in between the first two reads. */
  private FoundMessage find(QueueEntry queue, String messageId) {
    ProducerMessageId id = new ProducerMessageId(queue.id(), Ids.require("message", messageId));
    Supplier<Optional<FoundMessage>> stored =
        () -> messages.message(id).map(message -> new FoundMessage(message, null));
    return stored
        .get()
        .or(() -> intake.find(id).map(row -> new FoundMessage(row.shown(), row.body())))
        .or(stored)
        .orElseThrow(NotFoundException::new);
  }

  private LeaseObstacle obstacle(QueueEntry entry, QueueState queue, QueueMessage message) {
    if (message.state() != MessageState.READY) {
      return LeaseObstacle.find(message, queue.policy(), queue.counters());
    }
    if (message.isExpired(clock.read().expiryTime())) {
      return LeaseObstacle.of(LeaseObstacle.Obstacle.OVERDUE);
    }
    if (queue.inconsistent()) {
      return LeaseObstacle.of(LeaseObstacle.Obstacle.INCONSISTENT);
    }
    if (queue.paused()) {
      return LeaseObstacle.of(LeaseObstacle.Obstacle.PAUSED);
    }
    String quota = message.sequence() == 0 ? exceededQuota(queue, message) : null;
    if (quota != null) {
      return LeaseObstacle.overLimit(quota, null);
    }
    if (queue.policy().ordering() == QueueOrdering.STRICT_PER_KEY
        && message.orderingKey() != null) {
      String head =
          places
              .head(entry.id(), message.orderingKey())
              .map(QueueMessage::messageId)
              .orElse(message.messageId());
      if (!head.equals(message.messageId())) {
        return LeaseObstacle.behind(head);
      }
    }
    LeaseObstacle found = LeaseObstacle.find(message, queue.policy(), queue.counters());
    return found == null ? limitOfKeyOrRate(entry.id(), queue.policy(), message) : found;
  }

  /** Returns the field of the policy that keeps a message in the intake, or null. */
  private static String exceededQuota(QueueState queue, QueueMessage message) {
    if (queue.counters().storedMessages() >= queue.policy().maxStoredMessages()) {
      return "maxStoredMessages";
    }
    return message.bytes() > queue.policy().maxStoredBytes() - queue.counters().storedBytes()
        ? "maxStoredBytes"
        : null;
  }

  private LeaseObstacle limitOfKeyOrRate(long queueId, QueuePolicy policy, QueueMessage message) {
    String key = message.subqueue().fairnessKey();
    Integer most = policy.maxInFlightPerKey();
    if (key != null && most != null && subqueues.inFlight(queueId, key) >= most) {
      return LeaseObstacle.overLimit("maxInFlightPerKey", null);
    }
    return policy.maxLeasesPerSecond() == null
        ? null
        : new LeaseRateLimiter(policy, store.counters(queueId))
            .blockedUntil(clock.read().now())
            .map(until -> LeaseObstacle.overLimit("maxLeasesPerSecond", until))
            .orElse(null);
  }

  private static MessagePage page(
      List<QueueMessage> found,
      Function<List<QueueMessage>, List<MessageDetails>> details,
      long after,
      int limit,
      ToLongFunction<QueueMessage> place) {
    List<QueueMessage> taken = found.subList(0, Math.min(found.size(), limit));
    return new MessagePage(
        details.apply(taken),
        taken.isEmpty() ? after : place.applyAsLong(taken.get(taken.size() - 1)),
        found.size() > limit);
  }

  /** Returns the details of messages. If the state of the queue is null, they have no obstacles. */
  private List<MessageDetails> details(
      Caller caller, QueueEntry queue, List<QueueMessage> found, QueueState state) {
    Map<FailureKey, String> texts = failures(caller, queue, found);
    return found.stream()
        .map(
            message ->
                withPrincipal(message)
                    .details(
                        state == null ? null : obstacle(queue, state, message),
                        texts.get(message.failure())))
        .toList();
  }

  /**
   * Returns the details of dead letters. They may quote payloads, so only their readers get them.
   */
  private Map<FailureKey, String> failures(
      Caller caller, QueueEntry queue, List<QueueMessage> found) {
    QueueAddress address = queue.address();
    boolean reads =
        access.allows(caller, Capability.QUEUE_CONSUME, address)
            || access.allows(caller, Capability.QUEUE_READ, address);
    return reads && protectedContent.mayRead(caller, address, queue.protection())
        ? failures.find(
            found.stream()
                .filter(message -> message.state().isParked())
                .map(QueueMessage::failure)
                .toList())
        : Map.of();
  }

  private QueueMessage withPrincipal(QueueMessage message) {
    return message.state() == MessageState.LEASED
        ? message.withHolder(holders.principalOf(message.status().holder()))
        : message;
  }
}
