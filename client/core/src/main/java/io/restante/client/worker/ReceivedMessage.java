package io.restante.client.worker;

import io.restante.access.Protection;
import io.restante.client.mapper.PayloadMapper;
import io.restante.queue.Delivery;
import io.restante.queue.VerifiedSender;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** A message of a queue, whose lease the worker renews while the handler runs. */
public final class ReceivedMessage {
  private final Delivery delivery;
  private final BooleanSupplier leased;
  private final PayloadMapper mapper;

  /** Creates a message. An application needs this only to test its handlers. */
  public ReceivedMessage(Delivery delivery, BooleanSupplier leased) {
    this(delivery, leased, PayloadMapper.none());
  }

  /** Creates one whose payload can be read as an object. */
  public ReceivedMessage(Delivery delivery, BooleanSupplier leased, PayloadMapper mapper) {
    this.mapper = mapper;
    this.delivery = delivery;
    this.leased = leased;
  }

  public String messageId() {
    return delivery.messageId();
  }

  /** Returns the JSON value that the producer sent, as text. */
  public String payload() {
    return delivery.payload();
  }

  /** Returns the content as an object, read by the mapper of the client. */
  public <T> T payloadAs(Class<T> type) {
    return mapper.readAs(bytes(), type);
  }

  /** Returns the media type of text or bytes, or null if the payload is any JSON value. */
  public String contentType() {
    return delivery.contentType();
  }

  /** Returns the content as text: the JSON, the text, or the bytes read as UTF-8. */
  public String text() {
    return delivery.text();
  }

  /** Returns the content as bytes. JSON and text are in UTF-8. */
  public byte[] bytes() {
    return delivery.bytes();
  }

  public Map<String, String> headers() {
    return delivery.headers();
  }

  /** Returns the sender of the envelope if the forward of a mailbox sent the message, or null. */
  public VerifiedSender verifiedSender() {
    return delivery.verifiedSender();
  }

  /** Returns the parts that were left out, or null: see {@link WorkerBuilder#acceptRedacted}. */
  public Protection redacted() {
    return delivery.redacted();
  }

  /** Returns the ordering key, or null. */
  public String orderingKey() {
    return delivery.orderingKey();
  }

  /** Returns the priority, from 0 to 9. */
  public int priority() {
    return delivery.subqueue().priority();
  }

  /** Returns the fairness key, or null. */
  public String fairnessKey() {
    return delivery.subqueue().fairnessKey();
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

  /** Returns 1, and one more for each redrive. */
  public int generation() {
    return delivery.generation();
  }

  /**
   * Returns false if another worker may have the message. Then the result of the handler is
   * ignored.
   */
  public boolean isLeased() {
    return leased.getAsBoolean();
  }
}
