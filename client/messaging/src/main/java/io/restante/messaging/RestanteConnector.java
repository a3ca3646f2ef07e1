package io.restante.messaging;

import io.restante.client.RestanteClient;
import io.restante.client.concurrent.Deadline;
import io.restante.client.outbox.Outbox;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Shutdown;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;
import org.eclipse.microprofile.reactive.messaging.spi.IncomingConnectorFactory;
import org.eclipse.microprofile.reactive.messaging.spi.OutgoingConnectorFactory;
import org.eclipse.microprofile.reactive.streams.operators.PublisherBuilder;
import org.eclipse.microprofile.reactive.streams.operators.ReactiveStreams;
import org.eclipse.microprofile.reactive.streams.operators.SubscriberBuilder;

/**
 * Connects channels that have {@code connector=restante}. Applications inject it for their health
 * check.
 */
@ApplicationScoped
@Connector("restante")
public class RestanteConnector implements IncomingConnectorFactory, OutgoingConnectorFactory {
  private static final Duration LAST_SENDS = Duration.ofSeconds(10);

  private final List<IncomingChannel> incoming = new CopyOnWriteArrayList<>();
  private final List<OutgoingChannel> outgoing = new CopyOnWriteArrayList<>();

  @Inject RestanteClient client;
  @Inject Instance<Outbox> outbox;
  @Inject Payloads payloads;

  @Override
  public PublisherBuilder<? extends Message<?>> getPublisherBuilder(Config config) {
    IncomingChannel channel =
        new IncomingChannel(new ChannelSettings(config), client, payloads, Spans.of(CDI.current()));
    incoming.add(channel);
    return ReactiveStreams.fromPublisher(channel);
  }

  @Override
  public SubscriberBuilder<? extends Message<?>, Void> getSubscriberBuilder(Config config) {
    ChannelSettings settings = new ChannelSettings(config);
    if (settings.usesOutbox() && !outbox.isResolvable()) {
      throw settings.invalid("has outbox=true. Produce one bean of the type Outbox.");
    }
    ItemSender sender = settings.usesOutbox() ? ItemSender.to(outbox.get()) : ItemSender.to(client);
    OutgoingChannel channel =
        new OutgoingChannel(settings, sender, payloads, Spans.of(CDI.current()));
    outgoing.add(channel);
    return ReactiveStreams.<Message<?>>builder().flatMapCompletionStage(channel::send).ignore();
  }

  /**
   * Returns the names of the incoming channels that cannot receive, or whose stream has ended. A
   * paused queue or group is no failure.
   */
  public List<String> failingChannels() {
    return incoming.stream().filter(IncomingChannel::isFailing).map(IncomingChannel::name).toList();
  }

  /** Creates the outbox outside of any transaction. It then sends the rows of an earlier run. */
  void startOutbox(@Observes Startup startup) {
    if (outbox.isResolvable()) {
      outbox.get();
    }
  }

  /** Lets handlers finish while their beans and the outgoing channels still work. */
  void stopReceiving(@Observes @Priority(Interceptor.Priority.LIBRARY_BEFORE) Shutdown shutdown) {
    closeIncoming();
  }

  @PreDestroy
  void close() {
    closeIncoming();
    Deadline deadline = Deadline.in(LAST_SENDS);
    outgoing.forEach(channel -> channel.close(deadline));
  }

  /** Closes all channels at once, so that none receives while another waits for its handlers. */
  private void closeIncoming() {
    CompletableFuture.allOf(
            incoming.stream().map(IncomingChannel::close).toArray(CompletableFuture<?>[]::new))
        .join();
  }
}
