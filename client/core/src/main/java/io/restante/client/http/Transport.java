package io.restante.client.http;

import io.restante.client.error.RequestRejectedException;
import io.restante.client.error.RestanteClientException;
import io.restante.client.error.TransientFailureException;
import io.restante.client.error.UnknownOutcomeException;
import io.restante.client.json.JsonObject;
import io.restante.client.monitor.Listeners;
import io.restante.error.ErrorCode;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Runs calls. A call repeats the same request with the same key, until it has an answer or its
 * deadline has come.
 */
public final class Transport implements AutoCloseable {
  private static final Backoff RETRIES =
      new Backoff(Duration.ofMillis(100), Duration.ofSeconds(20));

  private final Endpoints endpoints;
  private final Duration timeout;
  private final Listeners listeners;
  private final RetryBudget budget;
  private final Uplink uplink;
  private final AsyncCalls async;
  private final Supplier<String> keys;
  private final boolean retries;

  public Transport(Endpoints endpoints, Duration timeout, Listeners listeners) {
    this.endpoints = endpoints;
    this.timeout = timeout;
    this.listeners = listeners;
    this.budget = new RetryBudget();
    this.uplink = new Uplink();
    this.async = new AsyncCalls();
    this.keys = Transport::randomKey;
    this.retries = true;
  }

  private Transport(Transport shared, Supplier<String> keys, boolean retries) {
    this.endpoints = shared.endpoints;
    this.timeout = shared.timeout;
    this.listeners = shared.listeners;
    this.budget = shared.budget;
    this.uplink = shared.uplink;
    this.async = shared.async;
    this.keys = keys;
    this.retries = retries;
  }

  /** Returns a view whose calls all have this key. */
  public Transport withKey(String key) {
    Objects.requireNonNull(key);
    return new Transport(this, () -> key, retries);
  }

  /**
   * Returns a view for a caller that has its own retries. Each call makes one attempt, and has its
   * own key.
   */
  public Transport withoutRetries() {
    return new Transport(this, Transport::randomKey, false);
  }

  /** Returns a view whose calls retry until their deadline. */
  public Transport withRetries() {
    return new Transport(this, keys, true);
  }

  /**
   * Runs a call on this thread. An interrupt cancels the request.
   *
   * @throws RestanteClientException if the call fails
   */
  public Response send(Request request) {
    return new Call(request).run();
  }

  /** Runs a call on this thread, and converts the body of its answer. */
  public <T> T send(Request request, Function<JsonObject, T> reader) {
    return reader.apply(send(request).body());
  }

  /**
   * Runs a call on a thread of the client. If the returned future is cancelled, so is the request.
   */
  public <T> CompletableFuture<T> sendAsync(Request request, Function<JsonObject, T> reader) {
    Call call = new Call(request);
    return async.start(() -> reader.apply(call.run().body()));
  }

  /** Runs a read. Returns nothing if the answer is {@code NOT_FOUND}. */
  public <T> Optional<T> find(Request request, Function<JsonObject, T> reader) {
    try {
      return Optional.of(send(request, reader));
    } catch (RequestRejectedException rejected) {
      if (rejected.code() == ErrorCode.NOT_FOUND) {
        return Optional.empty();
      }
      throw rejected;
    }
  }

  /**
   * Passes the data of server-sent events to a handler on this thread, until the handler returns
   * false or the stream ends. Returns the last id.
   */
  public Optional<String> stream(Request request, Predicate<JsonObject> handler) {
    return streamWithNames(request, (name, data) -> handler.test(data));
  }

  /** Does the same as {@link #stream}, with the name of each event. The default is "message". */
  public Optional<String> streamWithNames(
      Request request, BiPredicate<String, JsonObject> handler) {
    return read(request, new EventStream(handler));
  }

  /** Does the same as {@link #streamWithNames}. Returns true if the stream ends inside an event. */
  public boolean streamUntilCut(Request request, BiPredicate<String, JsonObject> handler) {
    EventStream stream = new EventStream(handler);
    read(request, stream);
    return stream.isInsideEvent();
  }

  /**
   * Returns true if the clock of the server may have reached this time. If no answer has shown that
   * clock, the clock of this machine decides. Sends no request.
   */
  public boolean mayHavePassed(Instant time) {
    return endpoints.mayHavePassed(time);
  }

  public boolean isClosed() {
    return async.isClosed();
  }

  /** Returns the key for a call that derives several request ids from it. */
  public String newKey() {
    return keys.get();
  }

  /** Returns a hash of the current token, or nothing if its supplier fails. Sends no request. */
  public Optional<String> tokenHash() {
    return endpoints.tokenHash();
  }

  /** Ends the asynchronous calls, and refuses new calls. */
  @Override
  public void close() {
    async.close();
  }

  private Optional<String> read(Request request, EventStream stream) {
    Call call = new Call(request);
    try (stream) {
      call.stream = stream;
      call.run();
      return stream.read(async::isClosed);
    } catch (InterruptedException e) {
      throw call.interrupted(e);
    }
  }

  private static String randomKey() {
    return UUID.randomUUID().toString();
  }

  private final class Call {
    private final Request request;
    private final String key;
    private final long began = System.nanoTime();
    private final CallTime time;
    private EventStream stream;
    private int failures;
    private boolean hadNewToken;
    private boolean mayBeDone;

    Call(Request request) {
      if (async.isClosed()) {
        throw new IllegalStateException("The Restante client is closed.");
      }
      this.request = request;
      this.key = request.keyOr(keys.get());
      this.time = request.time(began, timeout, retries ? endpoints.count() : 1);
    }

    Response run() {
      RestanteClientException failure;
      try {
        Response response = attempts();
        budget.addSuccess();
        report(null);
        return response;
      } catch (InterruptedException e) {
        failure = interrupted(e);
      } catch (RestanteClientException last) {
        failure = ofAllAttempts(last);
      } catch (RuntimeException ofSupplier) {
        if (!mayBeDone) {
          throw ofSupplier;
        }
        failure =
            new UnknownOutcomeException(
                Endpoints.problem("TOKEN_FAILED", "The supplier has no token for a retry."),
                key,
                ofSupplier);
      }
      report(failure);
      throw failure;
    }

    UnknownOutcomeException interrupted(InterruptedException cause) {
      Thread.currentThread().interrupt();
      return new UnknownOutcomeException(
          Endpoints.problem("INTERRUPTED", "The call was interrupted."), key, cause);
    }

    private Response attempts() throws InterruptedException {
      while (true) {
        try {
          return attempt();
        } catch (RestanteClientException failure) {
          mayBeDone |= failure instanceof UnknownOutcomeException && !request.isRead();
          if (failure.codeName().equals(Endpoints.TIMEOUT)) {
            time.timedOut();
            uplink.timedOut(request.bodyBytes());
          }
          Duration delay = delayAfter(failure).orElseThrow(() -> failure);
          listeners.report(listener -> listener.requestRetried(request.route(), failure));
          TimeUnit.NANOSECONDS.sleep(delay.toNanos());
        }
      }
    }

    private Response attempt() throws InterruptedException {
      int bytes = request.bodyBytes();
      Duration limit = request.timeoutOr(timeout);
      Duration upload =
          retries ? Uplink.timeOfCall(bytes, limit) : uplink.timeInBackground(bytes, limit);
      long now = System.nanoTime();
      Response response =
          endpoints.send(
              request, key, new Endpoints.Limit(time.endOfAttempt(now, upload), limit), stream);
      uplink.answered(bytes, limit, Duration.ofNanos(System.nanoTime() - now));
      return response;
    }

    /** Returns nothing if the call ends with this failure. */
    private Optional<Duration> delayAfter(RestanteClientException failure) {
      if (failure.code() == ErrorCode.UNAUTHENTICATED && !hadNewToken) {
        hadNewToken = true;
        return Optional.of(Duration.ZERO);
      }
      if (failure instanceof RequestRejectedException
          || !retries
          || async.isClosed()
          || endpoints.isWrongPath(failure)) {
        return Optional.empty();
      }
      Duration longest = time.longestDelay(System.nanoTime());
      if (longest.compareTo(failure.retryAfter().orElse(Duration.ZERO)) < 0
          || !budget.takeRetry()) {
        return Optional.empty();
      }
      Duration delay = RETRIES.withJitter(++failures, failure);
      return Optional.of(delay.compareTo(longest) < 0 ? delay : longest);
    }

    private RestanteClientException ofAllAttempts(RestanteClientException last) {
      if (last instanceof UnknownOutcomeException) {
        return mayBeDone ? last : new TransientFailureException(last.problem(), last.getCause());
      }
      boolean decides =
          last instanceof RequestRejectedException rejected && rejected.decidesEarlierAttempts();
      return mayBeDone && !decides
          ? new UnknownOutcomeException(last.problem(), key, last.getCause())
          : last;
    }

    private void report(RestanteClientException failure) {
      listeners.report(
          listener ->
              listener.requestCompleted(
                  request.route(), Duration.ofNanos(System.nanoTime() - began), failure));
    }
  }
}
