package io.restante.spring;

import io.restante.client.request.AtomicCommand;
import io.restante.client.worker.Batch;
import io.restante.client.worker.ReceivedEvent;
import io.restante.client.worker.ReceivedMessage;
import io.restante.mailbox.PendingEnvelope;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a method of a singleton bean the handler of a worker. Set {@link #queue}, or {@link #topic}
 * and {@link #group}, or {@link #mailbox}. All attributes accept placeholders. On a class, it
 * passes each message to one of the methods with {@link RestanteHandler}.
 *
 * <p>A parameter of the type {@link ReceivedMessage}, {@link ReceivedEvent} or {@link
 * PendingEnvelope} gets the message. A {@code String} or {@code byte[]} gets the content: the JSON,
 * or the text or bytes of a payload with a content type. Any other type is read from this content
 * as JSON. Spring's {@code @Header}, {@code @Headers}, {@code @Payload} and {@code Message} work
 * too.
 *
 * <p>If the method returns, the message is acknowledged. If it returns an {@link AtomicCommand},
 * the acknowledgement is part of this command. Exceptions have the same outcomes as in any handler.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface RestanteListener {
  /**
   * Returns the id for {@link RestanteListeners}. The default is the name of the bean, with the
   * method and its parameter types.
   */
  String id() default "";

  /** Returns {@code false} for a listener that waits for {@link RestanteListeners#resume}. */
  String autoStartup() default "";

  /**
   * Returns the most messages of one call, from 1 to 100. With it, the method takes one {@code
   * List} or {@link Batch}.
   */
  String batchSize() default "";

  /** Returns the domain. The default is the property {@code restante.domain}. */
  String domain() default "${restante.domain:main}";

  String queue() default "";

  String topic() default "";

  String group() default "";

  String mailbox() default "";

  /** Returns the number of calls at the same time. The default is 8, and 2 for batches. */
  String concurrency() default "";

  /** Returns the duration of a lease in a queue or group. The default is {@code 30s}. */
  String leaseDuration() default "";

  /**
   * Returns the time after which a call for a queue or group is interrupted. The default is {@code
   * 1h}.
   */
  String handlerTimeout() default "";
}
