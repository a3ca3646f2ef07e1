package io.restante.queue.service;

import io.restante.body.EncryptedBody;
import io.restante.command.UnitOfWork;
import io.restante.command.prepared.Ending;
import io.restante.command.prepared.Part;
import io.restante.command.prepared.PendingWrite;
import io.restante.prepared.Facts;
import io.restante.prepared.PartRow;
import io.restante.prepared.Reservations;
import io.restante.queue.Subqueue;
import io.restante.queue.intake.AtCommit;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.MessageTerms;
import io.restante.queue.message.PinSettlement;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.message.Replacement;
import io.restante.queue.store.MessageEncryption;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import io.restante.queue.store.SentId;
import io.restante.resource.Amount;
import io.restante.resource.ResourceId;
import io.restante.resource.ResourceKind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The sends and acknowledgements of queues in prepared commits. */
@ApplicationScoped
public class QueueParts implements Part.Reader {
  @Inject private QueueStore store;

  public static PendingWrite of(AtCommit write) {
    return write instanceof AtCommit.Ack ack
        ? new Acknowledged(ack.queue(), ack.message(), ack.fence())
        : new NewMessage((EnqueueCommand) write.command(), ((AtCommit.Send) write).hasChosenId());
  }

  @Override
  public ResourceKind kind() {
    return ResourceKind.QUEUE;
  }

  @Override
  public List<Part> read(long resourceId, List<PartRow> rows) {
    return store.entries(List.of(resourceId)).stream()
        .flatMap(queue -> rows.stream().map(row -> part(queue, row)))
        .toList();
  }

  private static Part part(QueueEntry queue, PartRow row) {
    if (row.pinned() != null) {
      return new Acknowledged(queue, new MessageKey(queue.id(), row.pinned()), row.fence());
    }
    Facts facts = row.facts();
    return new Sent(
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
            Replacement.of(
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
    public void announce(UnitOfWork work) {
      command.announce(work);
    }

    @Override
    public Optional<Part> check(UnitOfWork work, List<Part> before) {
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
      Sent sent = new Sent(item.queue(), terms, item.body());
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
    private static Amount growth(LockedQueues queues, Sent send, List<Part> before) {
      Amount all = new Amount(1, send.terms().bytes());
      for (Part part : before) {
        if (part.resource().equals(send.resource())) {
          all =
              part instanceof Acknowledged ack
                  ? all.minus(new Amount(1, queues.requireDelivered(ack.key()).bytes()))
                  : all.plus(new Amount(1, ((Sent) part).terms().bytes()));
        }
      }
      return new Amount(Math.min(1, all.messages()), Math.min(send.terms().bytes(), all.bytes()));
    }
  }

  private record Sent(QueueEntry queue, MessageTerms terms, EncryptedBody body)
      implements Part.Send {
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
    public PartRow row() {
      Optional<Replacement> replacement = Optional.ofNullable(terms.replacement());
      return new PartRow(
          resource(),
          null,
          terms.messageId(),
          terms.bytes(),
          Facts.of(
              terms.digest(),
              terms.orderingKey(),
              terms.notBefore(),
              terms.expiresAt(),
              terms.subqueue().priorityUnlessPlain(),
              terms.subqueue().fairnessKey(),
              replacement.map(Replacement::activeKey).orElse(null),
              replacement.map(Replacement::sender).orElse(null),
              replacement.map(Replacement::ofOthers).orElse(null),
              replacement.map(Replacement::rank).orElse(null),
              replacement.map(Replacement::deferredKey).orElse(null)),
          new PartRow.Body(
              MessageEncryption.purpose(queue.id(), terms.messageId()),
              body.encryptionKey(),
              body.bytes()));
    }

    @Override
    public void announce(UnitOfWork work) {
      LockedQueues.of(work).expect(queue);
      LockedQueues.of(work).expectKey(queue.id(), terms.replacement());
      LockedQueues.of(work).expectIds(List.of(new SentId(queue.id(), terms.messageId())));
    }

    @Override
    public Reservations reservations(UnitOfWork work) {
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
  private record Acknowledged(QueueEntry queue, MessageKey key, long fence)
      implements PendingWrite, Part.Pinned {
    @Override
    public ResourceId resource() {
      return queue.resource();
    }

    @Override
    public PartRow row() {
      return PartRow.ofPin(resource(), key.sequence(), fence);
    }

    @Override
    public void announce(UnitOfWork work) {
      LockedQueues.of(work).expectPin(queue, key);
    }

    @Override
    public Optional<Part> check(UnitOfWork work, List<Part> before) {
      LockedQueues queues = LockedQueues.of(work);
      queues.queue(queue).requireIncarnation(queue);
      queues.requireDelivered(key).requireLeased(fence, work.now());
      return Optional.of(this);
    }

    @Override
    public Part hold(UnitOfWork work) {
      LockedQueues queues = LockedQueues.of(work);
      return new Acknowledged(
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
    public void settle(UnitOfWork work, Ending ending) {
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
