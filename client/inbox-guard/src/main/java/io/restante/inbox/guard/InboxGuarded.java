package io.restante.inbox.guard;

import io.restante.inbox.Inbox;
import io.restante.inbox.InboxScope;
import jakarta.enterprise.inject.Stereotype;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The settings of {@link InboxGuard} for a message-driven bean. The bean also names the guard with
 * {@code @Interceptors}. Otherwise its deployment fails.
 *
 * <p>That check needs CDI. As a stereotype, this annotation switches CDI on for the bean's archive.
 */
@Stereotype
@Target(ElementType.TYPE)
@Inherited
@Retention(RetentionPolicy.RUNTIME)
public @interface InboxGuarded {
  /** The value of {@link #id} for the id that the broker gives each message. */
  String JMS_MESSAGE_ID = "JMSMessageID";

  /** Returns the name of the scope in which message ids are unique: see {@link InboxScope}. */
  String scope();

  /** Returns the domain of the scope. */
  String domain() default InboxScope.DEFAULT_DOMAIN;

  /**
   * Returns the name of the property with the message's id, or {@code JMSMessageID} for the
   * broker's id. The broker's id is different whenever the sender sends. If the sender can send a
   * message again, let it set a property of its own.
   */
  String id() default JMS_MESSAGE_ID;

  /**
   * Returns the number of failed attempts after which a message is dead: 1 to {@link
   * Inbox#MAX_ATTEMPTS}.
   */
  int maxAttempts() default 10;

  /**
   * Returns the JNDI name of the application's own datasource, whose commit then completes the
   * message: see {@link Inbox#commitWith}. It is empty if the bean writes to {@code RestanteDS}.
   */
  String datasource() default "";
}
