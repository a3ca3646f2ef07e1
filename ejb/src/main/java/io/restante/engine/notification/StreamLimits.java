package io.restante.engine.notification;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.config.LiveConfig;
import io.restante.platform.config.SettingsReader;
import io.restante.platform.time.Ticker;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The limits of open event streams, for each principal and for the node. Streams of mailboxes and
 * of topics count together.
 */
@ApplicationScoped
public class StreamLimits {
  private static final Duration RETRY_AFTER = Duration.ofSeconds(10);

  private LiveConfig<StreamConfig> config;
  private final Map<String, Integer> open = new HashMap<>();
  private int all;

  /** For the container. */
  protected StreamLimits() {}

  @Inject
  StreamLimits(SettingsReader settings, Ticker ticker) {
    config = new LiveConfig<>(() -> StreamConfig.read(settings), ticker::nanos);
  }

  /** Returns the settings, which may change while the node runs. */
  public StreamConfig config() {
    return config.get();
  }

  /**
   * Counts a new stream. Call {@link #leave} once when it ends.
   *
   * @throws RestanteException RESOURCE_EXHAUSTED if the limit of the principal or the node is
   *     reached
   */
  public synchronized void enter(String principalId) {
    StreamConfig limit = config();
    int own = open.getOrDefault(principalId, 0);
    if (own >= limit.perPrincipal() || all >= limit.perNode()) {
      throw new RestanteException(
          ErrorCode.RESOURCE_EXHAUSTED,
          own >= limit.perPrincipal()
              ? "This principal has too many open event streams. Close one and try again."
              : "This node has too many open event streams. Try again later.",
          RETRY_AFTER);
    }
    open.put(principalId, own + 1);
    all++;
  }

  public synchronized void leave(String principalId) {
    open.computeIfPresent(principalId, (id, own) -> own == 1 ? null : own - 1);
    all--;
  }
}
