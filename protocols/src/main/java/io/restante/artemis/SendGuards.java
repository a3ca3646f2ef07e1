package io.restante.artemis;

import com.github.benmanes.caffeine.cache.AsyncLoadingCache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.identifier.Address;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.activemq.artemis.core.server.ActiveMQServer;

/** Keeps a {@link MisroutedSendGuard} in each broker of the server, while the EAR runs. */
final class SendGuards {

  /** Applications on Artemis must not stop with the database of Restante. */
  private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(1);

  private final Predicate<Address> hasBean;
  private final AsyncLoadingCache<Address, Boolean> moved;
  private final Map<ActiveMQServer, MisroutedSendGuard> guards = new HashMap<>();
  private boolean stopped;

  /**
   * @param hasMoved may read the database, so it runs on the executor
   */
  SendGuards(Predicate<Address> hasBean, Predicate<Address> hasMoved, Executor executor) {
    this.hasBean = hasBean;
    this.moved =
        Caffeine.newBuilder()
            .maximumSize(10_000)
            .expireAfterWrite(Duration.ofSeconds(2))
            .buildAsync(
                (resource, ofCaffeine) ->
                    CompletableFuture.supplyAsync(() -> hasMoved.test(resource), executor)
                        .exceptionally(unavailable -> false)
                        .completeOnTimeout(
                            false, LOOKUP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
  }

  /** Guards the brokers that run now. A broker can start later than the EAR. */
  synchronized void cover(Collection<ActiveMQServer> brokers) {
    if (stopped) {
      return;
    }
    for (ActiveMQServer broker : brokers) {
      if (!guards.containsKey(broker)) {
        MisroutedSendGuard guard =
            new MisroutedSendGuard(broker, hasBean, resource -> moved.get(resource).join());
        broker.registerBrokerPlugin(guard);
        guards.put(broker, guard);
      }
    }
  }

  /** Removes the guards, so that no broker keeps the classes of the EAR. */
  synchronized void stop() {
    stopped = true;
    guards.forEach(ActiveMQServer::unRegisterBrokerPlugin);
    guards.clear();
  }
}
