package io.restante.queue.store;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.platform.config.WarningOnce;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.List;

/** Remembers the queues without order to which this node has sent a {@code JMSXGroupID}. */
@ApplicationScoped
public class IgnoredGroups {
  public static final String REMEDY =
      "To keep the order of each group, give it the ordering STRICT_PER_KEY and messageGroups while it is empty.";

  private final Cache<Long, Boolean> queues =
      Caffeine.newBuilder().maximumSize(1_000).expireAfterWrite(Duration.ofDays(1)).build();

  public void note(QueueEntry queue) {
    if (queues.asMap().put(queue.id(), true) == null) {
      WarningOnce.log(
          "The queue %s of the domain %s ignores JMSXGroupID. %s"
              .formatted(queue.address().queue(), queue.address().domain(), REMEDY));
    }
  }

  /** Returns the ids of the queues that were noted within a day. */
  public List<Long> queueIds() {
    return List.copyOf(queues.asMap().keySet());
  }
}
