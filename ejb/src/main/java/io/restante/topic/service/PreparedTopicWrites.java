package io.restante.topic.service;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.command.ItemsCommand;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.command.prepared.CommitPart;
import io.restante.engine.command.prepared.PendingWrite;
import io.restante.engine.prepared.PreparedPartRow;
import io.restante.engine.prepared.RecoveryFacts;
import io.restante.engine.prepared.SendReservations;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.store.EventEncryption;
import io.restante.topic.store.StoredEvent;
import io.restante.topic.store.TopicEntry;
import io.restante.topic.store.TopicStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/**
 * Makes a publish to a topic take effect only if the application's transaction commits (logging
 * last resource). Checks the events in the prepare phase, converts them to and from stored rows,
 * and publishes them after the decision to commit.
 */
@ApplicationScoped
public class PreparedTopicWrites implements CommitPart.Reader {
  @Inject private TopicStore store;
  @Inject private EventEncryption encryption;

  /**
   * @param publish a command of {@link TopicCommands} for one event, which expects no position
   */
  public static PendingWrite of(ItemsCommand<?> publish, boolean hasChosenId) {
    return new NewEvent(((PublishCommand) publish).items().get(0).require(), hasChosenId);
  }

  @Override
  public ResourceKind kind() {
    return ResourceKind.TOPIC;
  }

  @Override
  public List<CommitPart> read(long resourceId, List<PreparedPartRow> rows) {
    return store.entries(List.of(resourceId)).stream()
        .flatMap(topic -> rows.stream().map(row -> part(topic, row)))
        .toList();
  }

  private CommitPart part(TopicEntry topic, PreparedPartRow row) {
    RecoveryFacts facts = row.facts();
    EncryptedBody body = new EncryptedBody(row.body().encryptionKey(), row.body().bytes());
    return new PreparedPublish(
        new EventDraft(
            topic,
            row.itemId(),
            facts.text(1),
            facts.text(2),
            row.bytes(),
            facts.get(3, Boolean::valueOf),
            encryption.headers(topic.id(), row.itemId(), body),
            facts.digest(0),
            body,
            OutgoingEvent.Expected.ANYTHING));
  }

  /** A generated id is not looked up. If it is taken, the finish gives the event another one. */
  private record NewEvent(EventDraft event, boolean hasChosenId) implements PendingWrite {
    @Override
    public void declare(UnitOfWork work) {
      LockedTopics.of(work).expect(event);
    }

    @Override
    public Optional<CommitPart> check(UnitOfWork work, List<CommitPart> before) {
      LockedTopics topics = LockedTopics.of(work);
      topics.topic(event.topic()).requireAccepting(event.expected());
      if (!hasChosenId) {
        topics.topic(event.topic()).requireRoom(event.bytes());
        return Optional.of(new PreparedPublish(event));
      }
      topics.findDuplicates();
      Optional<StoredEvent> earlier = topics.published(event.id());
      if (earlier.isPresent()) {
        PublishCommand.requireSame(topics, earlier.get(), event);
        return Optional.empty();
      }
      topics.requireStorable(event);
      return Optional.of(new PreparedPublish(event));
    }
  }

  private record PreparedPublish(EventDraft event) implements CommitPart.Send {
    @Override
    public ResourceId resource() {
      return event.topic().resource();
    }

    @Override
    public Claim claim() {
      return new Claim(event.eventId(), event.digest(), event.key(), event.bytes());
    }

    @Override
    public PreparedPartRow row() {
      return new PreparedPartRow(
          resource(),
          null,
          event.eventId(),
          event.bytes(),
          RecoveryFacts.of(event.digest(), event.type(), event.key(), event.nullPayload()),
          new PreparedPartRow.Body(
              EventEncryption.purpose(event.topic().id(), event.eventId()),
              event.body().encryptionKey(),
              event.body().bytes()));
    }

    @Override
    public CommitPart hold(UnitOfWork work) {
      LockedTopics.of(work).makeRoomForReserved(event.topic());
      return this;
    }

    @Override
    public void declare(UnitOfWork work) {
      LockedTopics.of(work).expectPrepared(event);
    }

    @Override
    public SendReservations reservations(UnitOfWork work) {
      return LockedTopics.of(work).topic(event.topic()).reservations();
    }

    @Override
    public void store(UnitOfWork work) {
      LockedTopics.of(work).storePrepared(event);
    }
  }
}
