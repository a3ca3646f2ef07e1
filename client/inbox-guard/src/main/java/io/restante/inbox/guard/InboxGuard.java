package io.restante.inbox.guard;

import io.restante.inbox.Inbox;
import io.restante.inbox.InboxClaim;
import io.restante.inbox.InboxMessage;
import io.restante.inbox.InboxScope;
import io.restante.inbox.MessageId;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InvocationContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/**
 * The interceptor that lets a message-driven bean handle each message once:
 *
 * <pre>
 * &#64;MessageDriven(activationConfig = …)
 * &#64;Interceptors(InboxGuard.class)
 * &#64;InboxGuarded(scope = "orders", maxAttempts = 5)
 * public class OrderConsumer implements MessageListener { … }
 * </pre>
 *
 * <p>The bean must have container-managed transactions with the attribute REQUIRED, which is the
 * default. In the transaction of a delivery, the guard claims the message, runs the bean and
 * completes the message. There are these exceptions:
 *
 * <ul>
 *   <li>If the message is completed, it is acknowledged, and the bean does not run.
 *   <li>If the message is dead, the guard rolls back, and the bean does not run. On Restante, the
 *       message becomes a dead letter at once. Artemis moves it to its dead-letter queue after its
 *       last delivery.
 *   <li>If another transaction is handling the message, the guard waits for up to a second. Then it
 *       rolls back, and the broker delivers the message again. The broker counts this as an
 *       attempt, and the inbox does not. With {@link InboxGuarded#datasource}, the guard waits for
 *       20 seconds, also for a database that is unavailable.
 *   <li>If the bean throws an exception, the guard throws it on. After the rollback, it records the
 *       failure with {@link Inbox#fail}.
 *   <li>If the bean marks the transaction for rollback and returns, no failure is recorded.
 *   <li>If the commit fails, no failure is recorded.
 *   <li>If the inbox throws an exception, the guard throws it on, and no failure is recorded.
 * </ul>
 *
 * <p>The broker counts failed deliveries, too. Set its {@code max-delivery-attempts} higher than
 * {@link InboxGuarded#maxAttempts}. Otherwise it gives up the message before the message is dead.
 */
public class InboxGuard {
  private static final String UNKNOWN = "unknown";

  /** The wait for another delivery of the message. It is short, because it occupies a thread. */
  private static final Duration SHORT_WAIT = Duration.ofSeconds(1);

  /**
   * All waits of a delivery beside an own datasource. With it, the ten deliveries of Artemis
   * outlast the restart of a database, and the XA recovery of a node.
   */
  private static final Duration LONG_WAIT = Duration.ofSeconds(20);

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry transaction;

  @Resource(lookup = "java:jboss/TransactionManager")
  private TransactionManager transactions;

  @EJB(lookup = Inbox.JNDI_NAME)
  private Inbox inbox;

  /** Handles a delivery, in its transaction. */
  @AroundInvoke
  public Object guard(InvocationContext delivery) throws Exception {
    if (delivery.getContextData().putIfAbsent(InboxGuard.class.getName(), true) != null) {
      // A subclass that repeats @Interceptors has the guard called twice for each delivery.
      return delivery.proceed();
    }
    InboxGuarded guarded = settings(delivery.getTarget().getClass());
    InboxScope scope = new InboxScope(guarded.domain(), guarded.scope());
    boolean hasDatasource = !guarded.datasource().isEmpty();
    long deadline = System.nanoTime() + (hasDatasource ? LONG_WAIT : SHORT_WAIT).toNanos();
    Optional<MessageInProgress> begun =
        MessageInProgress.begin(scope, message(delivery, guarded), until(deadline));
    if (begun.isEmpty()) {
      transaction.setRollbackOnly();
      return null;
    }
    MessageInProgress delivered = begun.get();
    FailureRecorder failures = new FailureRecorder(inbox, delivered, guarded.maxAttempts());
    boolean claimed = false;
    try {
      // Not interposed: it must run after the connection went back to the pool.
      transactions.getTransaction().registerSynchronization(failures);
      if (hasDatasource) {
        inbox.commitWith(datasource(guarded, deadline), until(deadline));
      }
      InboxClaim claim = inbox.claim(scope, delivered.message());
      claimed = claim instanceof InboxClaim.Claimed;
      if (claim instanceof InboxClaim.InProgress || claim instanceof InboxClaim.Dead) {
        transaction.setRollbackOnly();
      }
    } finally {
      if (!claimed) {
        delivered.end();
      }
    }
    return claimed ? run(delivery, delivered, failures) : null;
  }

  private Object run(
      InvocationContext delivery, MessageInProgress delivered, FailureRecorder failures)
      throws Exception {
    Object result;
    try {
      result = delivery.proceed();
    } catch (Exception | Error failure) {
      failures.handlerFailed(failure);
      rollBack();
      throw failure;
    }
    if (!transaction.getRollbackOnly()) {
      inbox.complete(delivered.scope(), delivered.message().id());
    }
    return result;
  }

  /** Marks the transaction for rollback, unless it has ended because of a timeout. */
  private void rollBack() {
    if (FailureRecorder.isActive(transaction.getTransactionStatus())) {
      transaction.setRollbackOnly();
    }
  }

  private static InboxGuarded settings(Class<?> bean) {
    InboxGuarded settings = bean.getAnnotation(InboxGuarded.class);
    if (settings == null) {
      throw new IllegalStateException(bean.getName() + " lacks the annotation @InboxGuarded");
    }
    if (settings.maxAttempts() < 1 || settings.maxAttempts() > Inbox.MAX_ATTEMPTS) {
      throw new IllegalStateException(
          "maxAttempts of " + bean.getName() + " must be 1 to " + Inbox.MAX_ATTEMPTS);
    }
    return settings;
  }

  /**
   * Waits for a missing datasource, so that a wrong name does not use up the deliveries at once.
   */
  @SuppressWarnings("BanJNDI") // The name is a constant of the application.
  private static DataSource datasource(InboxGuarded guarded, long deadline)
      throws InterruptedException {
    for (boolean isFirst = true; ; isFirst = false) {
      try {
        return InitialContext.doLookup(guarded.datasource());
      } catch (NamingException | ClassCastException failure) {
        String problem =
            "@InboxGuarded of scope %s names %s, which is no datasource. Correct the JNDI name, or add the datasource."
                .formatted(guarded.scope(), guarded.datasource());
        if (until(deadline).isZero()) {
          throw new IllegalStateException(problem, failure);
        }
        if (isFirst) {
          System.getLogger(InboxGuard.class.getName()).log(System.Logger.Level.WARNING, problem);
        }
        Thread.sleep(SHORT_WAIT.toMillis());
      }
    }
  }

  /** Returns the time that is left until a {@code nanoTime}. */
  private static Duration until(long deadline) {
    return Duration.ofNanos(Math.max(0, deadline - System.nanoTime()));
  }

  private static InboxMessage message(InvocationContext delivery, InboxGuarded guarded)
      throws JMSException {
    Message message =
        Arrays.stream(delivery.getParameters())
            .filter(Message.class::isInstance)
            .map(Message.class::cast)
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("InboxGuard can only guard JMS messages"));
    String id =
        guarded.id().equals(InboxGuarded.JMS_MESSAGE_ID)
            ? message.getJMSMessageID()
            : message.getStringProperty(guarded.id());
    if (id == null) {
      throw new IllegalStateException(
          "A message of scope %s has no id: it lacks %s".formatted(guarded.scope(), guarded.id()));
    }
    String type = message.getJMSType();
    String correlation = message.getJMSCorrelationID();
    return new InboxMessage(
        new MessageId(id),
        type == null || type.isEmpty() ? UNKNOWN : type,
        1,
        correlation == null ? id : correlation,
        correlation,
        null);
  }
}
