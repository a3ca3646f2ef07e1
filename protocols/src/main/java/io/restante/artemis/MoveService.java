package io.restante.artemis;

import io.restante.access.Caller;
import io.restante.access.service.AccessControl;
import io.restante.engine.body.ByteSemaphore;
import io.restante.engine.body.LargeMessageMemory;
import io.restante.engine.resource.CursorCodec;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.JmsNames;
import io.restante.platform.time.Deadline;
import io.restante.platform.time.ExpiryClock;
import io.restante.protocol.resource.AmqpAddresses;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Moves the messages that wait in this node's Artemis to queues of Restante, for administrators. A
 * run consists of short requests, and the node keeps nothing between them. {@link QueueMove} has
 * the order of the steps.
 */
@ApplicationScoped
public class MoveService {

  public static final String ACTION = "artemis.move";

  private static final int MAX_CONCURRENT_REQUESTS = 4;
  private static final Duration MOVE_TIME = Duration.ofSeconds(5);

  /** Each request of a dry run first passes the messages before its cursor, so it works longer. */
  private static final Duration DRY_RUN_TIME = Duration.ofSeconds(15);

  @Inject private AccessControl access;
  @Inject private MoveTargets targets;
  @Inject private CursorCodec cursors;
  @Inject private LargeMessageMemory large;
  @Inject private ExpiryClock expiryClock;

  /** The queues with a request in flight. No other node reaches them, so memory is enough. */
  private final Set<String> busy = new HashSet<>();

  /** A queue of Artemis. Its target is null if the administrator must name one. */
  public record ArtemisQueue(
      String broker,
      String brokerId,
      String name,
      String address,
      boolean subscription,
      long messages,
      int consumers,
      String target,
      String peerBrokerId) {}

  /**
   * Returns the queues of applications, and those for peers that have messages, by broker and name.
   */
  public List<ArtemisQueue> queues(Caller caller) {
    access.requireAdministrator(caller, "artemis.list");
    Map<String, String> ids = ArtemisSource.brokerIds();
    return EmbeddedBrokers.queues()
        .filter(queue -> ids.containsKey(queue.broker()))
        .sorted(Comparator.comparing(BrokerQueue::broker).thenComparing(BrokerQueue::name))
        .map(
            queue ->
                new ArtemisQueue(
                    queue.broker(),
                    ids.get(queue.broker()),
                    queue.name(),
                    queue.address(),
                    queue.isSubscription(),
                    queue.messages(),
                    queue.consumers(),
                    MoveTargets.defaultOf(queue).map(AmqpAddresses::of).orElse(null),
                    queue.peerBrokerId()))
        .toList();
  }

  /** Runs one request of a move. It is safe to repeat. */
  public MoveResult move(Caller caller, MoveRequest request) {
    access.requireAdministrator(caller, ACTION);
    ArtemisSource source =
        ArtemisSource.require(
            required("brokerId", request.brokerId()), required("queue", request.queue()));
    BrokerQueue described = source.describe();
    MoveTargets.TargetQueue target =
        targets.open(caller, described, MoveTargets.addressOf(described, request));
    boolean isDryRun = Objects.requireNonNullElse(request.dryRun(), false);
    String queue = request.brokerId() + " " + JmsNames.id(request.queue());
    String run = "artemis %s %s %s".formatted(queue, target.address(), isDryRun);
    MoveCursor start =
        request.cursor() == null
            ? MoveCursor.START
            : MoveCursor.parse(cursors.decryptText(run, request.cursor()));
    enter(queue);
    ByteSemaphore.Share memory = null;
    try {
      // The size of a compressed message is unknown until it is read.
      if (LargeMessageMemory.isLarge(target.limit())) {
        memory = large.incoming().await(target.limit());
      }
      Deadline deadline = Deadline.in(isDryRun ? DRY_RUN_TIME : MOVE_TIME);
      QueueMove.Scope scope = new QueueMove.Scope(request, start, deadline);
      return QueueMove.of(source, target, scope, expiryClock::deletionTime)
          .run(next -> cursors.encryptText(run, next.text()));
    } finally {
      leave(queue);
      if (memory != null) {
        memory.release();
      }
    }
  }

  private synchronized void enter(String queue) {
    if (busy.contains(queue)) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          "Another request moves this queue now. Wait until its run has ended.");
    }
    if (busy.size() >= MAX_CONCURRENT_REQUESTS) {
      throw new RestanteException(
          ErrorCode.OVERLOADED,
          "The node already moves %d queues. Repeat the request later.".formatted(busy.size()),
          MOVE_TIME);
    }
    busy.add(queue);
  }

  private synchronized void leave(String queue) {
    busy.remove(queue);
  }

  private static String required(String field, String value) {
    if (value == null || value.isBlank()) {
      throw new ValidationFailedException(field, "is required");
    }
    return value;
  }
}
