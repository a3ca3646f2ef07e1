package io.restante.engine.notification;

import io.restante.platform.config.LiveConfig;
import io.restante.platform.config.SettingsReader;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.time.Ticker;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.jboss.logging.Logger;

/**
 * The limits of event streams, and the meters of their use. At the start, it warns if the server
 * allows fewer connections than the limits need.
 */
@ApplicationScoped
public class StreamLimits {
  private static final Logger LOG = Logger.getLogger(StreamLimits.class);

  private LiveConfig<StreamConfig> config;
  private StreamMetrics metrics;

  /** For the container. */
  protected StreamLimits() {}

  @Inject
  StreamLimits(SettingsReader settings, Ticker ticker, MeterFactory meters) {
    config = new LiveConfig<>(() -> StreamConfig.read(settings), ticker::nanos);
    metrics = new StreamMetrics(meters);
    ConnectionCapacity.ofServer()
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
}
