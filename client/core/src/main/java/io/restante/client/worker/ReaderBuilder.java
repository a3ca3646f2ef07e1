package io.restante.client.worker;

import io.restante.topic.PublishedEvent;
import io.restante.topic.TopicAddress;
import java.util.Objects;

/**
 * The settings of a reader, which reads a topic without a group. The application stores the
 * position. A handler is required.
 */
public final class ReaderBuilder {
  private final WorkerContext context;
  private final TopicAddress topic;
  private Handler<? super PublishedEvent> handler;
  private Long after;
  private boolean acceptsRedacted;

  /** Creates the builder of {@code client.reader(topic)}. */
  public ReaderBuilder(WorkerContext context, TopicAddress topic) {
    this.context = context;
    this.topic = topic;
  }

  /**
   * Begins after this position. If later events were removed, the reader fails with {@code
   * HISTORY_UNAVAILABLE} and skips nothing. By default, it begins with the oldest retained event.
   */
  public ReaderBuilder after(long position) {
    if (position < 0) {
      throw new IllegalArgumentException("The position must be 0 or more.");
    }
    after = position;
    return this;
  }

  /**
   * Sets the handler. It gets one event at a time, in order. If it throws, it gets the same event
   * again after 1 second, doubled up to 5 minutes.
   */
  public ReaderBuilder handler(Handler<? super PublishedEvent> handler) {
    this.handler = Objects.requireNonNull(handler);
    return this;
  }

  /**
   * Lets the handler get events without their protected fields and headers. By default, a reader
   * whose principal lacks {@code protected:read} fails with {@code FORBIDDEN}, and skips nothing.
   */
  public ReaderBuilder acceptRedacted() {
    acceptsRedacted = true;
    return this;
  }

  /** Starts a reader, and does not wait for the server. */
  public Worker start() {
    return new TopicReader(
            context, topic, WorkerBuilder.requireHandler(handler), after, acceptsRedacted)
        .start();
  }
}
