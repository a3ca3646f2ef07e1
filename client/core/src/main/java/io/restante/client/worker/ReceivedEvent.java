package io.restante.client.worker;

import io.restante.client.mapper.PayloadMapper;
import io.restante.topic.EventDelivery;
import io.restante.topic.PublishedEvent;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** An event of a consumer group, whose lease the worker renews while the handler runs. */
public final class ReceivedEvent {
  private final EventDelivery delivery;
  private final BooleanSupplier leased;
  private final PayloadMapper mapper;

  /** Creates an event. An application needs this only to test its handlers. */
  public ReceivedEvent(EventDelivery delivery, BooleanSupplier leased) {
    this(delivery, leased, PayloadMapper.none());
  }

  /** Creates one whose payload can be read as an object. */
  public ReceivedEvent(EventDelivery delivery, BooleanSupplier leased, PayloadMapper mapper) {
    this.mapper = mapper;
    this.delivery = delivery;
    this.leased = leased;
  }

  /** Returns the event with all its fields. */
  public PublishedEvent event() {
    return delivery.event();
  }

  public String eventId() {
    return event().eventId();
  }

  public long position() {
    return event().position();
  }

  public String type() {
    return event().type();
  }

  /** Returns the key, or null. */
  public String key() {
    return event().key();
  }

  /** Returns the JSON value that the producer published, as text. */
  public String payload() {
    return event().payload();
  }

  /** Returns the content as an object, read by the mapper of the client. */
  public <T> T payloadAs(Class<T> type) {
    return mapper.readAs(bytes(), type);
  }

  /** Returns the media type of text or bytes, or null if the payload is any JSON value. */
  public String contentType() {
    return event().contentType();
  }

  /** Returns the content as text: the JSON, the text, or the bytes read as UTF-8. */
  public String text() {
    return event().text();
  }

  /** Returns the content as bytes. JSON and text are in UTF-8. */
  public byte[] bytes() {
    return event().bytes();
  }

  public Map<String, String> headers() {
    return event().headers();
  }

  /**
   * Returns a number that rises with each lease. Another system can use it to refuse the write of
   * an earlier holder.
   */
  public long fence() {
    return delivery.fence();
  }

  /** Returns the number of this attempt, from 1 on. */
  public int attempt() {
    return delivery.attempt();
  }

  /**
   * Returns false if another worker may have the event. Then the result of the handler is ignored.
   */
  public boolean isLeased() {
    return leased.getAsBoolean();
  }
}
