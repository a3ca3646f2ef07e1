package io.restante.inbox.guard;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.inbox.Inbox;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessInjectionTarget;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/**
 * A CDI extension that fails the deployment of a bean with {@link InboxGuarded#datasource} while
 * its feature is off. So the bean receives no message that it would have to roll back. The server
 * finds this class by itself.
 */
public class InboxFeatureCheck implements Extension {
  /** A starting server may need this thread for Restante. The guard then checks each delivery. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private volatile boolean isChecked;

  <T> void check(@Observes ProcessInjectionTarget<T> component) {
    Class<T> bean = component.getAnnotatedType().getJavaClass();
    InboxGuarded guarded = bean.getAnnotation(InboxGuarded.class);
    if (guarded == null || guarded.datasource().isEmpty() || isChecked) {
      return;
    }
    FutureTask<Void> check = new FutureTask<>(InboxFeatureCheck::checkFeatures);
    new Thread(check, "restante-inbox-check").start();
    try {
      check.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException failure) {
      if (failure.getCause() instanceof RestanteException refusal
          && refusal.code() == ErrorCode.UNSUPPORTED_CAPABILITY) {
        throw new IllegalStateException(bean.getName() + ": " + refusal.getMessage(), failure);
      }
      System.getLogger(InboxFeatureCheck.class.getName())
          .log(
              Level.DEBUG,
              "Restante does not answer yet, so its features are not checked.",
              failure);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
    isChecked = true;
  }

  @SuppressWarnings("BanJNDI") // The name is a constant.
  private static Void checkFeatures() throws NamingException {
    InitialContext.<Inbox>doLookup(Inbox.JNDI_NAME).checkFeatures();
    return null;
  }
}
