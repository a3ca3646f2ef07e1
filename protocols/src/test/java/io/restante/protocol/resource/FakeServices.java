package io.restante.protocol.resource;

import io.restante.access.Caller;
import io.restante.amqp.ManualThreads;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.NotFoundException;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Address;
import io.restante.queue.QueueAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The services behind the endpoint, in memory. They have only queues. */
public final class FakeServices {
  private final ManualThreads threads;
  private final Commands commands;
  private final Map<Address, FakeQueue> queues = new LinkedHashMap<>();

  public FakeServices(ManualThreads threads, Commands commands) {
    this.threads = threads;
    this.commands = commands;
  }

  /** Returns a queue, and creates it if it is new. */
  public FakeQueue queue(String name) {
    QueueAddress address = new QueueAddress("main", name);
    return queues.computeIfAbsent(address, same -> new FakeQueue(address, threads, commands));
  }

  /** Returns how many messages of all queues have a state. */
  public int count(String state) {
    return queues.values().stream().mapToInt(queue -> queue.count(state)).sum();
  }

  public SendTargets targets() {
    return new SendTargets() {
      @Override
      public void require(Caller caller, Address target) {
        find(target);
      }

      @Override
      public boolean allows(Caller caller, Address target) {
        return queues.get(target).isGranted();
      }

      @Override
      public int largest(Address target) {
        return find(target).payloadLimit();
      }

      @Override
      public CompletionStage<List<? extends RequestDecision<?>>> send(
          Caller caller, List<InboundMessage> items) {
        return commands.run(
            Commands.Kind.SEND,
            () -> items.stream().map(item -> RequestDecision.from(() -> store(item))).toList());
      }

      @Override
      public CompletionStage<Void> commit(
          Caller caller, byte[] id, List<Acknowledgement> acks, List<InboundMessage> items) {
        List<InboundMessage> sent = List.copyOf(items);
        return commands
            .run(Commands.Kind.COMMIT, () -> applyAllOrNothing(id, acks, sent))
            .thenAccept(stored -> {});
      }
    };
  }

  public FeedFactory feeds() {
    return new FeedFactory() {
      @Override
      public Duration idleWait(Duration pollInterval) {
        return Duration.ofHours(2);
      }

      @Override
      public MessageFeed open(Caller caller, FeedRequest request) {
        return find(request.source()).feed(request.showsTokens());
      }

      @Override
      public boolean allows(Caller caller, MessageFeed feed) {
        return queues.get(feed.address()).isGranted();
      }

      @Override
      public void requireGrant(Caller caller, MessageFeed feed) {
        if (!allows(caller, feed)) {
          throw new NotFoundException();
        }
      }

      @Override
      public void require(Caller caller, MessageFeed feed) {
        find(feed.address());
      }
    };
  }

  private List<String> applyAllOrNothing(
      byte[] transaction, List<SendTargets.Acknowledgement> acks, List<InboundMessage> items) {
    List<Runnable> prepared =
        acks.stream().map(ack -> find(ack.source()).prepareAck(ack.token(), transaction)).toList();
    items.forEach(this::requireStorable);
    prepared.forEach(Runnable::run);
    return items.stream().map(this::store).toList();
  }

  private String store(InboundMessage item) {
    return requireStorable(item).enqueue(item.message());
  }

  private FakeQueue requireStorable(InboundMessage item) {
    if (item.isExpired(threads.now())) {
      throw new ValidationFailedException("expiresAt", "must be in the future");
    }
    return find(item.target());
  }

  private FakeQueue find(Address address) {
    return Optional.ofNullable(queues.get(address)).orElseThrow(NotFoundException::new).require();
  }
}
