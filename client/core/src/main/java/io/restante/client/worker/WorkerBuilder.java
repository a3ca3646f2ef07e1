package io.restante.client.worker;

import io.restante.client.json.JsonObject;
import io.restante.client.request.AtomicCommand;
import io.restante.client.request.DeliveryRoutes;
import io.restante.client.request.ItemJson;
import io.restante.queue.QueueAddress;
import io.restante.topic.GroupAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The settings of a worker for a queue or a consumer group. A handler is required. */
public final class WorkerBuilder<T> {
  static final int DEFAULT_CONCURRENCY = 8;

  /** One batch is handled while the next one is received. */
  private static final int DEFAULT_BATCHES = 2;

  /** The worker deducts a second from a new lease, so a shorter one could end on arrival. */
  private static final Duration SHORTEST_LEASE = Duration.ofSeconds(2);

  private final WorkerContext context;
  private final Source<T> source;
  private HandlerRun.Work<T> work;
  private BatchHandler<T> batches;
  private int batchSize = 1;
  private Integer concurrency;
  private Throttle throttle;
  private Duration leaseDuration;
  private Duration handlerTimeout = Duration.ofHours(1);
  private Executor executor;
  private boolean acceptsRedacted;
  private String selector;
  private Function<Throwable, String> nackReason = failure -> null;
  private Function<Throwable, String> nackDetail = Throwable::toString;

  /** The differences between a queue and a group. */
  record Source<T>(
      DeliveryRoutes routes,
      Function<JsonObject, String> id,
      BiFunction<JsonObject, BooleanSupplier, T> message,
      BiFunction<AtomicCommand, String, AtomicCommand> acknowledging) {}

  /** The settings at the start of a worker. It has either {@code work} or {@code batches}. */
  record Settings<T>(
      Source<T> source,
      HandlerRun.Work<T> work,
      BatchHandler<T> batches,
      int batchSize,
      Throttle throttle,
      int concurrency,
      Duration leaseDuration,
      Duration handlerTimeout,
      Executor executor,
      Function<Throwable, String> nackReason,
      Function<Throwable, String> nackDetail,
      boolean acceptsRedacted,
      String selector) {}

  private WorkerBuilder(WorkerContext context, Source<T> source) {
    this.context = context;
    this.source = source;
  }

  /** Returns the builder of {@code client.worker(queue)}. */
  public static WorkerBuilder<ReceivedMessage> of(WorkerContext context, QueueAddress queue) {
    return new WorkerBuilder<>(
        context,
        new Source<>(
            DeliveryRoutes.of(queue),
            json -> json.text("messageId"),
            (json, leased) ->
                new ReceivedMessage(ItemJson.delivery(json), leased, context.mapper()),
            (command, token) -> command.acknowledge(queue, token)));
  }

  /** Returns the builder of {@code client.worker(group)}. */
  public static WorkerBuilder<ReceivedEvent> of(WorkerContext context, GroupAddress group) {
    return new WorkerBuilder<>(
        context,
        new Source<>(
            DeliveryRoutes.of(group),
            json -> json.text("eventId"),
            (json, leased) ->
                new ReceivedEvent(ItemJson.eventDelivery(json), leased, context.mapper()),
            (command, token) -> command.acknowledge(group, token)));
  }

  /**
   * Sets the handler. If it returns, its message is acknowledged. If it throws, the message is
   * nacked: see also {@link RetryLaterException}, {@link ReleaseException} and {@link
   * DeadLetterException}.
   */
  public WorkerBuilder<T> handler(Handler<? super T> handler) {
    Objects.requireNonNull(handler);
    return single(
        message -> {
          handler.handle(message);
          return Optional.empty();
        });
  }

  /**
   * Sets a handler whose effects commit together with the acknowledgement. It replaces {@link
   * #handler}.
   */
  public WorkerBuilder<T> commandHandler(CommandHandler<? super T> handler) {
    Objects.requireNonNull(handler);
    return single(message -> Optional.of(handler.handle(message)));
  }

  /**
   * Sets a handler that gets the messages of one receive together. It replaces {@link #handler}.
   * The worker does not wait for a batch to fill.
   *
   * @param size the most messages of a batch, from 1 to 100
   */
  public WorkerBuilder<T> batchHandler(int size, BatchHandler<T> handler) {
    if (size < 1 || size > Leases.BATCH) {
      throw new IllegalArgumentException("The size of a batch must be 1 to 100.");
    }
    batches = Objects.requireNonNull(handler);
    batchSize = size;
    work = null;
    return this;
  }

  /** Sets a second limit for the running handlers, which can change. It serves one worker. */
  public WorkerBuilder<T> throttle(Throttle limit) {
    throttle = Objects.requireNonNull(limit);
    return this;
  }

  /** Sets the number of handlers that run at the same time. Default: 8, and 2 for batches. */
  public WorkerBuilder<T> concurrency(int handlers) {
    concurrency = requireConcurrency(handlers);
    return this;
  }

  /**
   * Sets the time after which the messages of a crashed worker are delivered again: whole seconds,
   * from 2 to the {@code maxLeaseSeconds} of the queue or group. Default: 30 seconds, or that limit
   * if it is lower.
   */
  public WorkerBuilder<T> leaseDuration(Duration duration) {
    if (duration.compareTo(SHORTEST_LEASE) < 0 || duration.toNanosPart() != 0) {
      throw new IllegalArgumentException("leaseDuration must be 2 or more whole seconds.");
    }
    leaseDuration = duration;
    return this;
  }

  /**
   * Sets the time after which a handler is interrupted, and its message is nacked with {@code
   * TOO_SLOW}. Default: 1 hour.
   */
  public WorkerBuilder<T> handlerTimeout(Duration timeout) {
    if (timeout.isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException("handlerTimeout must be positive.");
    }
    handlerTimeout = timeout;
    return this;
  }

  /**
   * Sets the executor of the handlers, which the worker never shuts down. Default: own platform
   * threads.
   */
  public WorkerBuilder<T> executor(Executor threads) {
    executor = Objects.requireNonNull(threads);
    return this;
  }

  /**
   * Sets the reason that administrators see for a failure. By default, or if the function returns
   * null, it is the simple name of the exception.
   */
  public WorkerBuilder<T> nackReason(Function<Throwable, String> reason) {
    nackReason = Objects.requireNonNull(reason);
    return this;
  }

  /**
   * Sets the free text that is stored with a dead letter. If the function returns null, there is
   * none. The client has the default, which is usually the class and the message of the exception.
   */
  public WorkerBuilder<T> nackDetail(Function<Throwable, String> detail) {
    nackDetail = Objects.requireNonNull(detail);
    return this;
  }

  /**
   * Lets the handler get messages without their protected fields and headers. By default, a worker
   * whose principal lacks {@code protected:read} gets no message of a resource that has such parts.
   */
  public WorkerBuilder<T> acceptRedacted() {
    acceptsRedacted = true;
    return this;
  }

  /**
   * Lets the worker of a queue get only the messages that match a selector, such as {@code region =
   * 'eu'}. The others stay in the queue. A group has its selector in its filter.
   */
  public WorkerBuilder<T> selector(String condition) {
    selector = Objects.requireNonNull(condition);
    return this;
  }

  /** Starts a worker, and does not wait for the server. */
  public Worker start() {
    return new LeaseWorker<>(
            context,
            new Settings<>(
                source,
                batches == null ? requireHandler(work) : null,
                batches,
                batchSize,
                Objects.requireNonNullElseGet(throttle, Throttle::open),
                Objects.requireNonNullElse(
                    concurrency, batches == null ? DEFAULT_CONCURRENCY : DEFAULT_BATCHES),
                leaseDuration,
                handlerTimeout,
                executor,
                nackReason,
                nackDetail,
                acceptsRedacted,
                selector))
        .start();
  }

  private WorkerBuilder<T> single(HandlerRun.Work<T> handler) {
    work = handler;
    batches = null;
    batchSize = 1;
    return this;
  }

  static int requireConcurrency(int handlers) {
    if (handlers < 1) {
      throw new IllegalArgumentException("concurrency must be 1 or more.");
    }
    return handlers;
  }

  static <H> H requireHandler(H handler) {
    if (handler == null) {
      throw new IllegalStateException("Set a handler before you start the worker.");
    }
    return handler;
  }
}
