package io.restante.topic.service;

import io.restante.access.Caller;
import io.restante.engine.command.CommandBus;
import io.restante.engine.command.ItemOrder;
import io.restante.engine.idempotency.ReplayableRequest;
import io.restante.engine.idempotency.WriteAnswer;
import io.restante.engine.notification.LongPollRunner;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.resource.ResourceId;
import io.restante.topic.EventPage;
import io.restante.topic.EventQuery;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.PublishReceipt;
import io.restante.topic.PublishedEvent;
import io.restante.topic.TopicAddress;
import io.restante.topic.store.TopicEntry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The operations on events for remote callers. A publish is answered after its commit. */
@ApplicationScoped
public class TopicService {
  @Inject private TopicCommands commands;
  @Inject private TopicReader reader;
  @Inject private CommandBus bus;
  @Inject private LongPollRunner polls;

  /**
   * Publishes events. Each has its own result.
   *
   * @param events the valid events, and the refusals of the others
   * @param replay how the answer is stored for retries
   */
  public CompletionStage<WriteAnswer<List<RequestDecision<PublishReceipt>>>> publish(
      Caller caller,
      List<RequestDecision<OutgoingEvent>> events,
      ItemOrder order,
      Optional<ReplayableRequest<List<RequestDecision<PublishReceipt>>>> replay) {
    return bus.buildAndRunItems(
        () ->
            commands.publish(
                caller, events, order, replay.map(how -> how.on(resource(events), false))));
  }

  /**
   * Returns a page of events. If there are none after the given position, the request waits up to
   * {@code wait}, without a thread or a connection.
   *
   * @param authentication fails if the caller's token is no longer valid
   */
  public CompletionStage<EventPage> read(
      Caller caller, TopicAddress topic, EventQuery query, Duration wait, Runnable authentication) {
    return polls.run(new Read(caller, topic, query), wait, authentication);
  }

  public PublishedEvent event(Caller caller, TopicAddress topic, long position) {
    return commands.read(
        caller,
        topic,
        entry -> shownTo(caller, entry, List.of(reader.event(entry, position))).get(0));
  }

  /** Returns events without the protected parts that the caller must not get. */
  public List<PublishedEvent> shownTo(
      Caller caller, TopicEntry topic, List<PublishedEvent> events) {
    return commands.shownTo(caller, topic, events);
  }

  /**
   * Returns the entry of a topic. A new topic with the same name gets another id.
   *
   * @throws io.restante.error.NotFoundException if there is no such topic, or the caller may not
   *     read it
   */
  public TopicEntry requireReader(Caller caller, TopicAddress topic) {
    return commands.requireReader(caller, topic);
  }

  /** Does the same without the cache, for a stream or a link that keeps the id. */
  public TopicEntry requireReaderOfCurrent(Caller caller, TopicAddress topic) {
    return commands.requireReaderOfCurrent(caller, topic);
  }

  /**
   * Checks a reader, and runs its read with the entry of the topic. If that topic was deleted,
   * looks the name up again, and repeats the read.
   */
  public <T> CompletionStage<T> asReader(
      Caller caller, TopicAddress topic, Function<TopicEntry, CompletionStage<T>> read) {
    return commands.readAsync(caller, topic, read);
  }

  /** Does {@link #requireReader} for a caller that waits. Audits nothing. */
  public TopicEntry checkReader(Caller caller, TopicAddress topic) {
    return commands.checkReader(caller, topic);
  }

  /** A read that is repeated until the page has events. */
  private final class Read implements LongPollRunner.Poll<EventPage> {
    private final Caller caller;
    private final TopicAddress address;
    private EventQuery query;
    private TopicEntry topic;

    private Read(Caller caller, TopicAddress address, EventQuery query) {
      this.caller = caller;
      this.address = address;
      this.query = query;
    }

    @Override
    public Optional<Caller> caller() {
      return Optional.of(caller);
    }

    @Override
    public ResourceId resource() {
      topic = commands.requireReader(caller, address);
      return topic.resource();
    }

    @Override
    public void check() {
      checkReader(caller, address);
    }

    /** Reads after the events that earlier attempts have examined, unless they began at a time. */
    @Override
    public CompletionStage<LongPollRunner.Attempt<EventPage>> read(ResourceId resource) {
      EventPage page = commands.shownTo(caller, topic, reader.page(topic, query));
      if (query.from() == null) {
        query = query.continueAfter(page.position());
      }
      return CompletableFuture.completedStage(
          new LongPollRunner.Attempt<>(
              page, !page.events().isEmpty() || page.hasMore(), page.lastPosition() + 1));
    }
  }

  private static String resource(List<RequestDecision<OutgoingEvent>> events) {
    OutgoingEvent single = events.size() == 1 ? events.get(0).result() : null;
    return single == null ? "topics" : single.topic().resource();
  }
}
