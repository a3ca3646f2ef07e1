package io.restante.web.connection;

import io.restante.platform.time.Deadline;
import io.undertow.server.ExchangeCompletionListener;
import io.undertow.server.HttpServerExchange;
import io.undertow.servlet.handlers.ServletRequestContext;
import java.time.Duration;

/**
 * Counts chosen requests until the server has finished them. Bytes that a slow client has not read
 * yet do not keep a request running.
 */
public final class RunningRequests {
  private final ExchangeCompletionListener onEnd =
      (_, next) -> {
        countEnd();
        next.proceed();
      };

  private int running;

  /** Adds the request that this thread handles. */
  public synchronized void addCurrent() {
    HttpServerExchange exchange = ServletRequestContext.requireCurrent().getExchange();
    try {
      exchange.addExchangeCompleteListener(onEnd);
      running++;
    } catch (IllegalStateException _) {
      // The request has ended already, because its connection was closed.
    }
  }

  /** Waits until no request runs, or the time is over. */
  public synchronized void awaitEnd(Duration limit) {
    Deadline deadline = Deadline.in(limit);
    try {
      while (running > 0 && !deadline.isOver()) {
        wait(deadline.millis());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void countEnd() {
    if (--running == 0) {
      notifyAll();
    }
  }
}
