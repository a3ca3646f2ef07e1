package io.restante.queue.service;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.command.prepared.CommitOutcome;
import io.restante.engine.command.prepared.CommitPart;
import io.restante.engine.command.prepared.PendingWrite;
import io.restante.engine.command.prepared.PinSettlement;
import io.restante.engine.prepared.PreparedPartRow;
import io.restante.engine.prepared.RecoveryFacts;
import io.restante.engine.prepared.SendReservations;
import io.restante.engine.resource.MessageVolume;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.queue.Subqueue;
import io.restante.queue.intake.DeferredQueueWrite;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.MessageTerms;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.message.ReplacementTerms;
import io.restante.queue.store.MessageEncryption;
import io.restante.queue.store.ProducerMessageId;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Lets sends to queues and acknowledgements take part in {@linkplain
 * io.restante.engine.prepared.PreparedCommit prepared commits}. Checks them, converts them to and
 * from stored rows, and applies them after the decision.
 */
@ApplicationScoped
public class PreparedQueueWrites implements CommitPart.Reader {
  @Inject private QueueStore store;

  public static PendingWrite of(DeferredQueueWrite write) {
    return write instanceof DeferredQueueWrite.Ack ack
        ? new PreparedAck(ack.queue(), ack.message(), ack.fence())
        : new NewMessage(
            (EnqueueCommand) write.command(), ((DeferredQueueWrite.Send) write).hasChosenId());
  }

  @Override
  public ResourceKind kind() {
    return ResourceKind.QUEUE;
  }

  @Override
  public List<CommitPart> read(long resourceId, List<PreparedPartRow> rows) {
    return store.entries(List.of(resourceId)).stream()
        .flatMap(queue -> rows.stream().map(row -> part(queue, row)))
        .toList();
  }

  private static CommitPart part(QueueEntry queue, PreparedPartRow row) {
    if (row.pinned() != null) {
      return new PreparedAck(queue, new MessageKey(queue.id(), row.pinned()), row.fence());
    }
    RecoveryFacts facts = row.facts();
    return new PreparedSend(
        queue,
        new MessageTerms(
            row.itemId(),
            facts.digest(0),
            row.bytes(),
            facts.text(1),
            facts.get(2, Instant::parse),
            facts.get(3, Instant::parse),
            null,
            true,
            Subqueue.of(facts.get(4, Integer::valueOf), facts.text(5)),
            ReplacementTerms.of(
                facts.text(6),
                facts.text(7),
                Boolean.parseBoolean(facts.text(8)),
                facts.get(9, Long::valueOf),
                null,
                facts.text(10))),
        new EncryptedBody(row.body().encryptionKey(), row.body().bytes()));
  }

  /** A generated id is not looked up. If it is taken, the finish treats it as the intake does. */
  private record NewMessage(EnqueueCommand command, boolean hasChosenId) implements PendingWrite {
    @Override
    public void declare(UnitOfWork work) {
      EnqueueCommand.Item item = command.items().get(0);
      if (hasChosenId || item.terms().replacement() != null || item.lastValue() != null) {
        command.declare(work);
      } else {
        LockedQueues.of(work).expectReservation(item.queue(), item.terms().bytes());
      }
    }

    @Override
    public Optional<CommitPart> check(UnitOfWork work, List<CommitPart> before) {
      EnqueueCommand.Item item = command.items().get(0);
      LockedQueues queues = LockedQueues.of(work);
      LockedQueue queue = queues.queue(item.queue());
      if (hasChosenId) {
        queues.findDuplicates();
        Optional<QueueMessage> earlier = queues.sent(item.id());
        if (earlier.isPresent()) {
          EnqueueCommand.requireSame(queues, earlier.get(), item);
          return Optional.empty();
        }
        queues.requireFreeId(item.queue(), item.terms().messageId());
      }
      MessageTerms terms =
          command.termsFor(item, queue.policy()).ranked(queue.counters().nextSequence());
      queue.admission().requireValid(terms);
      PreparedSend sent = new PreparedSend(item.queue(), terms, item.body());
      if (!queue.admission().hasRoom(terms)
          && !queue.admission().hasRoom(growth(queues, sent, before))) {
        throw QueueCounterRow.full();
      }
      return Optional.of(sent);
    }

    /**
     * Returns the part of a send's room that the commit does not free itself. Otherwise a bean that
     * sends to its own source would stop for good when that is full.
     */
    private static MessageVolume growth(
        LockedQueues queues, PreparedSend send, List<CommitPart> before) {
      MessageVolume all = new MessageVolume(1, send.terms().bytes());
      for (CommitPart part : before) {
        if (part.resource().equals(send.resource())) {
          all =
              part instanceof PreparedAck ack
                  ? all.minus(new MessageVolume(1, queues.requireDelivered(ack.key()).bytes()))
                  : all.plus(new MessageVolume(1, ((PreparedSend) part).terms().bytes()));
        }
      }
      return new MessageVolume(
          Math.min(1, all.messages()), Math.min(send.terms().bytes(), all.bytes()));
    }
  }

  private record PreparedSend(QueueEntry queue, MessageTerms terms, EncryptedBody body)
      implements CommitPart.Send {
    @Override
    public ResourceId resource() {
      return queue.resource();
    }

    @Override
    public Claim claim() {
      // Commits with the same key finish in their order, so the last value stays.
      String key =
          terms.orderingKey() == null && terms.replacement() != null
              ? terms.replacement().key()
              : terms.orderingKey();
      return new Claim(terms.messageId(), terms.digest(), key, terms.bytes());
    }

    @Override
    public PreparedPartRow row() {
      Optional<ReplacementTerms> replacement = Optional.ofNullable(terms.replacement());
      return new PreparedPartRow(
          resource(),
          null,
          terms.messageId(),
          terms.bytes(),
          RecoveryFacts.of(
              terms.digest(),
              terms.orderingKey(),
              terms.notBefore(),
              terms.expiresAt(),
              terms.subqueue().priorityUnlessPlain(),
              terms.subqueue().fairnessKey(),
              replacement.map(ReplacementTerms::activeKey).orElse(null),
              replacement.map(ReplacementTerms::sender).orElse(null),
              replacement.map(ReplacementTerms::ofOthers).orElse(null),
              replacement.map(ReplacementTerms::rank).orElse(null),
              replacement.map(ReplacementTerms::deferredKey).orElse(null)),
          new PreparedPartRow.Body(
              MessageEncryption.purpose(queue.id(), terms.messageId()),
              body.encryptionKey(),
              body.bytes()));
    }

    @Override
    public void declare(UnitOfWork work) {
      LockedQueues.of(work).expectSend(queue);
      LockedQueues.of(work).expectKey(queue.id(), terms.replacement());
      LockedQueues.of(work)
          .expectIds(List.of(new ProducerMessageId(queue.id(), terms.messageId())));
    }

    @Override
    public SendReservations reservations(UnitOfWork work) {
      return LockedQueues.of(work).queue(queue).counters().reservations();
    }

    @Override
    public void store(UnitOfWork work) {
      LockedQueues.of(work).storePrepared(queue, terms, body);
    }
  }

  /**
   * @param fence that of the lease, and after {@link #hold} that of the pin
   */
  private record PreparedAck(QueueEntry queue, MessageKey key, long fence)
      implements PendingWrite, CommitPart.Pinned {
    @Override
    public ResourceId resource() {
      return queue.resource();
    }

    @Override
    public PreparedPartRow row() {
      return PreparedPartRow.ofPin(resource(), key.sequence(), fence);
    }

    @Override
    public void declare(UnitOfWork work) {
      LockedQueues.of(work).expectPin(queue, key);
    }

    @Override
    public Optional<CommitPart> check(UnitOfWork work, List<CommitPart> before) {
      LockedQueues queues = LockedQueues.of(work);
      queues.queue(queue).requireIncarnation(queue);
      queues.requireDelivered(key).requireLeased(fence, work.now());
      return Optional.of(this);
    }

    @Override
    public CommitPart hold(UnitOfWork work) {
      LockedQueues queues = LockedQueues.of(work);
      return new PreparedAck(
          queue, key, queues.queue(queue).leases().pin(queues.requireDelivered(key)).fence());
    }

    @Override
    public boolean isPinned(UnitOfWork work) {
      LockedQueues queues = LockedQueues.of(work);
      queues.queue(queue);
      return queues
          .message(key)
          .filter(message -> message.isPinned() && message.fence() == fence)
          .isPresent();
    }

    @Override
    public void settle(UnitOfWork work, CommitOutcome ending) {
      LockedQueues queues = LockedQueues.of(work);
      PinSettlement end = PinSettlement.of(ending);
      queues
          .queue(queue)
          .leases()
          .settle(
              queues.message(key).orElseThrow().unpinned(work.now()),
              fence,
              end.how(),
              end.delivery());
    }
  }
}
