package io.restante.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a method the handler of one type of messages, in a class with {@link RestanteListener}. It
 * has the parameters and the result of a listener.
 *
 * <p>The type of an event is its {@code type}. The type of a message is its header {@code type}, or
 * its {@code JMSType}. If no method takes a message, it is parked with the reason {@code
 * NO_HANDLER}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface RestanteHandler {
  /**
   * Returns the types, such as {@code order.placed}. The default is the simple name of the
   * payload's class.
   */
  String[] value() default {};

  /** Returns true for the one method that gets all other types, and messages without a type. */
  boolean isDefault() default false;
}
