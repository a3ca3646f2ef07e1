package io.restante.engine.notification;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.engine.resource.ResourceId;
import io.restante.identifier.Address;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Map;

/**
 * Remembers when this node last got a receive for each queue and consumer group, so that operators
 * can see whether a consumer still polls. The times are only in memory.
 */
@ApplicationScoped
public class LastReceiveTimes {

  @Inject private Clock clock;

  private final Map<Address, Receive> receives =
      Caffeine.newBuilder().maximumSize(100_000).<Address, Receive>build().asMap();

  /** The time is exact to a second, so that most receives only read the map. */
  public record Receive(ResourceId source, Instant time) {}

  public void note(Address address, ResourceId source) {
    Receive now = new Receive(source, clock.instant().truncatedTo(ChronoUnit.SECONDS));
    if (!now.equals(receives.get(address))) {
      receives.put(address, now);
    }
  }

  public Map<Address, Receive> all() {
    return Collections.unmodifiableMap(receives);
  }
}
