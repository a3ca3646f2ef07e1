package io.restante.engine.notification;

import io.restante.platform.config.LiveConfig;
import io.restante.platform.config.RateLimitedLog;
import io.restante.platform.config.SettingsReader;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.time.Ticker;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import org.jboss.logging.Logger;

/**
 * The limits of event streams, and the meters of their use. At the start, it warns if the server
 * allows fewer connections than the limits need.
 */
@ApplicationScoped
public class StreamLimits {
  private static final Logger LOG = Logger.getLogger(StreamLimits.class);

  private static final RateLimitedLog REFUSALS = new RateLimitedLog(LOG);
  private static final Duration RECENT = Duration.ofMinutes(15);

  private record Refusal(long atNanos, int limit) {}

  private Ticker ticker;
  private volatile Refusal lastRefusal;
  private LiveConfig<StreamConfig> config;
  private StreamMetrics metrics;

  /** For the container. */
  protected StreamLimits() {}

  @Inject
  StreamLimits(SettingsReader settings, Ticker ticker, MeterFactory meters) {
    this.ticker = ticker;
    ConnectionCapacity capacity = ConnectionCapacity.ofServer();
    long affordable = capacity.affordableStreams(Runtime.getRuntime().maxMemory());
    config = new LiveConfig<>(() -> StreamConfig.read(settings, affordable), ticker::nanos);
    metrics = new StreamMetrics(meters, () -> config.get().perNode());
    capacity
        .contradictions(StreamConfig.maxConnections(settings), config.get().perNode())
        .forEach(LOG::warn);
  }

  /** Returns the settings, which may change while the node runs. */
  public StreamConfig config() {
    return config.get();
  }

  public StreamMetrics metrics() {
    return metrics;
  }

  /** Counts and logs that a stream was refused at the limit of the node. */
  public void noteFullNode() {
    lastRefusal = new Refusal(ticker.nanos(), config().perNode());
    metrics.refusedByNode();
    REFUSALS.warn("node", this::warning);
  }

  /** Returns true if the node was full in the last minutes, and its limit has not risen since. */
  public boolean hasRecentlyRefused() {
    Refusal last = lastRefusal;
    return last != null
        && ticker.nanos() - last.atNanos() < RECENT.toNanos()
        && config().perNode() <= last.limit();
  }

  public String warning() {
    return ("The node has refused event streams at its limit of %d. Add a node, or raise the limit:"
            + " see \"Many devices\" in docs/operations/configuration.md.")
        .formatted(config().perNode());
  }
}
