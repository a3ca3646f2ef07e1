package io.restante.web.servlet;

import io.restante.web.connection.SlowClients;
import io.undertow.server.HttpServerExchange;
import io.undertow.servlet.handlers.ServletRequestContext;
import io.undertow.servlet.spec.AsyncContextImpl;
import io.undertow.util.SameThreadExecutor;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.ServletRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jboss.resteasy.core.SynchronousDispatcher;
import org.jboss.resteasy.core.SynchronousExecutionContext;
import org.jboss.resteasy.spi.HttpRequest;
import org.jboss.resteasy.spi.HttpResponse;
import org.jboss.resteasy.spi.ResteasyAsynchronousResponse;

/**
 * Suspends a request until the stage of its route is complete. The thread that completes the stage
 * writes the response. RESTEasy's own context would pass it through the threads of requests, and
 * look up a scheduler in JNDI for a timeout. Each stage has its own time limit.
 */
final class StageContext extends SynchronousExecutionContext {
  private final ServletRequest servletRequest;

  StageContext(
      SynchronousDispatcher dispatcher,
      HttpRequest request,
      HttpResponse response,
      ServletRequest servletRequest) {
    super(dispatcher, request, response);
    this.servletRequest = servletRequest;
  }

  @Override
  public ResteasyAsynchronousResponse suspend(long time, TimeUnit unit) {
    wasSuspended = true;
    asynchronousResponse = new StageResponse(dispatcher, request, response);
    return asynchronousResponse;
  }

  /** Makes RESTEasy write at once on any thread. A write never waits for the client. */
  @Override
  public boolean isOnInitialRequest() {
    return true;
  }

  /** RESTEasy writes the result of the stage itself, and then calls {@link #complete}. */
  private final class StageResponse extends SynchronousAsynchronousResponse {
    private final HttpServerExchange exchange =
        ServletRequestContext.requireCurrent().getExchange();
    private final AsyncContext suspended = servletRequest.startAsync();

    /** Completes when the thread of the request has left the exchange. */
    private final CompletableFuture<Void> left = new CompletableFuture<>();

    StageResponse(SynchronousDispatcher dispatcher, HttpRequest request, HttpResponse response) {
      super(dispatcher, request, response);
      suspended.setTimeout(0);
      SlowClients.closeBodyOfGet();
      // Replaces the task of Undertow, and does its work too.
      exchange.dispatch(
          SameThreadExecutor.INSTANCE,
          () -> {
            exchange.setDispatchExecutor(null);
            ((AsyncContextImpl) suspended).initialRequestDone();
            left.complete(null);
          });
    }

    /**
     * Sends the buffer and ends the response on the thread of the connection. If another thread did
     * this, that of the connection would spin when the client's next request arrives.
     */
    @Override
    public void complete() {
      var unused = left.thenRunAsync(suspended::complete, exchange.getIoThread());
    }

    /** Lets the thread of the request go. */
    @Override
    public void initialRequestThreadFinished() {}
  }
}
