package io.restante.node;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.f4b6a3.uuid.UuidCreator;
import io.restante.access.Caller;
import io.restante.engine.command.Command;
import io.restante.engine.command.CommandBus;
import io.restante.engine.resource.HolderStore;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.identifier.Address;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.time.Deadline;
import io.restante.queue.QueueAddress;
import io.restante.queue.service.QueueDirectory;
import io.restante.topic.GroupAddress;
import io.restante.topic.group.GroupDirectory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import org.jboss.logging.Logger;

/**
 * Expires the leases that applications on this server held when it was killed. Their consumers die
 * with the process. So the next start ends their leases before it takes new ones, and the messages
 * keep their order.
 *
 * <p>A lease ends as a failed attempt, in an ordinary batch. If the node dies during this, its next
 * start continues.
 */
@ApplicationScoped
public class LeaseHolders {
  private static final Logger LOG = Logger.getLogger(LeaseHolders.class);

  /** Longer than each lease of an application. After this time, none is left of an earlier run. */
  private static final Duration MAX_LEASE_DURATION = Duration.ofSeconds(61);

  private static final Duration EXPIRE_TIMEOUT = Duration.ofSeconds(10);
  private static final Set<ErrorCode> OUTAGE_CODES =
      Set.of(ErrorCode.UNAVAILABLE, ErrorCode.OVERLOADED, ErrorCode.UNKNOWN_OUTCOME);

  @Inject private HolderStore store;
  @Inject private ThisNode node;
  @Inject private QueueDirectory queueDirectory;
  @Inject private GroupDirectory groupDirectory;
  @Inject private DeadHolders dead;
  @Inject private CommandBus bus;
  @Inject private TransactionRetry retry;
  @Inject private Clock clock;

  /** An entry expires, because a restore may have taken its row. */
  private final Cache<String, Boolean> stored =
      Caffeine.newBuilder().maximumSize(10_000).expireAfterWrite(Duration.ofMinutes(10)).build();

  private final ReentrantLock ending = new ReentrantLock();
  private final Deadline lastEarlierLease = Deadline.in(MAX_LEASE_DURATION);
  private volatile boolean hasEnded;

  /**
   * Returns the holder for the leases of a principal in a queue or group.
   *
   * @throws RestanteException UNAVAILABLE while leases of an earlier run cannot be ended
   */
  public String holder(Caller caller, Address source) {
    endEarlierLeases();
    Long queueId = source instanceof QueueAddress queue ? queueDirectory.require(queue).id() : null;
    Long groupId = source instanceof GroupAddress group ? groupDirectory.require(group).id() : null;
    String name = "%s %s %d %d".formatted(node.instance(), caller.principalId(), queueId, groupId);
    String id = UuidCreator.getNameBasedSha1(name).toString();
    if (stored.getIfPresent(id) == null) {
      HolderStore.Holder holder =
          new HolderStore.Holder(id, caller.principalId(), queueId, groupId);
      retry.run(() -> store.add(holder, node.run()));
      stored.put(id, true);
    }
    return id;
  }

  /** Ends the leases of the earlier runs on this server, unless this is done. */
  public void endEarlierLeases() {
    if (hasEnded) {
      return;
    }
    try {
      if (!ending.tryLock(EXPIRE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        throw notEnded();
      }
      try {
        if (!hasEnded) {
          for (HolderStore.Holder holder : retry.call(() -> store.before(node.run()))) {
            end(holder);
            retry.run(() -> store.delete(holder));
          }
          retry.run(store::deleteForgotten);
          hasEnded = true;
        }
      } finally {
        ending.unlock();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw notEnded();
    }
  }

  /** A resource that refuses for another reason than an outage lets its leases expire. */
  private void end(HolderStore.Holder holder) throws InterruptedException {
    if (lastEarlierLease.isOver()) {
      return;
    }
    Instant until = clock.instant().plus(MAX_LEASE_DURATION);
    List<? extends Command<?>> commands = retry.call(() -> dead.expireLeases(holder, until));
    try {
      for (Command<?> command : commands) {
        bus.run(command)
            .toCompletableFuture()
            .get(EXPIRE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (TimeoutException late) {
      throw notEnded();
    } catch (ExecutionException failure) {
      if (failure.getCause() instanceof RestanteException refusal
          && OUTAGE_CODES.contains(refusal.code())) {
        throw notEnded();
      }
      LOG.debugf("The leases of %s will expire: %s", holder.id(), failure.getCause());
    }
  }

  private static RestanteException notEnded() {
    return new RestanteException(
        ErrorCode.UNAVAILABLE,
        "The node is still ending the leases of its last run. Nothing was changed. Try again.");
  }
}
