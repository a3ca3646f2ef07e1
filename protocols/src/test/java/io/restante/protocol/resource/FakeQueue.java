package io.restante.protocol.resource;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.amqp.ManualThreads;
import io.restante.engine.body.LargeMessageMemory;
import io.restante.engine.body.MessageBody;
import io.restante.engine.notification.WaitingClient;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Address;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.Settlement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A queue in memory. Only a released message is delivered again. So after a nack or an expired
 * lease, the state of a message shows what the endpoint has done to it.
 */
public final class FakeQueue {
  private final QueueAddress address;
  private final ManualThreads threads;
  private final Commands commands;
  private final Map<String, Stored> messages = new LinkedHashMap<>();
  private final List<CompletableFuture<Void>> waiters = new ArrayList<>();
  private int maxLeaseSeconds = 60;
  private int payloadLimit = LargeMessageMemory.THRESHOLD_BYTES;
  private int fence;
  private int addressReads;
  private boolean deleted;
  private boolean granted = true;

  private final class Stored {
    private final String id;
    private final MessageBody body;
    private final Instant expiresAt;
    private String state = "READY";
    private String token;
    private Instant leaseUntil;
    private int deliveries;
    private byte[] transaction;

    Stored(String id, MessageBody body, Instant expiresAt) {
      this.id = id;
      this.body = body;
      this.expiresAt = expiresAt;
    }

    String state() {
      return state.equals("LEASED") && !threads.now().isBefore(leaseUntil)
          ? "LEASE_EXPIRED"
          : state;
    }
  }

  FakeQueue(QueueAddress address, ManualThreads threads, Commands commands) {
    this.address = address;
    this.threads = threads;
    this.commands = commands;
  }

  public String path() {
    return AmqpAddresses.of(address);
  }

  /** Adds small messages, which are named m1, m2 and so on. */
  public void add(int count) {
    add(count, 1, null);
  }

  /**
   * @param expiresAt null if the messages do not expire
   */
  public void add(int count, int bytes, Instant expiresAt) {
    MessageBody body = new MessageBody('"' + "x".repeat(bytes) + '"', Map.of(), null, null);
    for (int i = 0; i < count; i++) {
      store(new Stored("m" + (messages.size() + 1), body, expiresAt));
    }
    threads.run();
  }

  public List<String> ids() {
    return List.copyOf(messages.keySet());
  }

  /** Returns the state of each message. A nack has its reason, as in "NACKED ROLLBACK". */
  public List<String> states() {
    return messages.values().stream().map(Stored::state).toList();
  }

  /** Returns how many messages have a state. */
  public int count(String state) {
    return Collections.frequency(states(), state);
  }

  /** Returns how often a message was leased. */
  public int deliveries(String id) {
    return messages.get(id).deliveries;
  }

  public Duration leaseLeft(String id) {
    return Duration.between(threads.now(), messages.get(id).leaseUntil);
  }

  /**
   * Returns how often links have asked for the address. A receiver without credit does so at each
   * visit.
   */
  public int addressReads() {
    return addressReads;
  }

  public void limitLeases(int seconds) {
    maxLeaseSeconds = seconds;
  }

  public void limitPayloads(int bytes) {
    payloadLimit = bytes;
  }

  int payloadLimit() {
    return payloadLimit;
  }

  public void delete() {
    deleted = true;
    notifyWaiters();
  }

  public void revokeGrant() {
    granted = false;
    notifyWaiters();
  }

  /** Acknowledges a delivery, as a client of REST would. */
  public void acknowledge(String token) {
    leased(token).state = "ACKED";
  }

  boolean isGranted() {
    return granted;
  }

  /** A caller without a grant does not see the queue. */
  FakeQueue require() {
    if (deleted || !granted) {
      throw new NotFoundException();
    }
    return this;
  }

  /** Stores a message, unless its id is known. */
  String enqueue(OutgoingMessage sent) {
    MessageBody body =
        new MessageBody(sent.payload(), sent.headers(), sent.contentType(), sent.amqp());
    store(new Stored(sent.messageId(), body, sent.expiresAt()));
    return sent.messageId();
  }

  /** Returns the acknowledgement of a transaction, which may be repeated. Applies nothing yet. */
  Runnable prepareAck(String token, byte[] transaction) {
    Stored message =
        messages.values().stream()
            .filter(any -> token.equals(any.token) && Arrays.equals(any.transaction, transaction))
            .findFirst()
            .orElseGet(() -> leased(token));
    return () -> {
      message.state = "ACKED";
      message.transaction = transaction;
    };
  }

  MessageFeed feed(boolean showsTokens) {
    MessageFeed feed = new Source(showsTokens);
    feed.readSettings();
    return feed;
  }

  /** Calls its client in the same order as {@code QueueService}. */
  private final class Source extends LeasedFeed {
    Source(boolean showsTokens) {
      super(new FeedRequest(address, null, false, showsTokens, true));
    }

    @Override
    public Address address() {
      addressReads++;
      return address;
    }

    @Override
    public Capability capability() {
      return Capability.QUEUE_CONSUME;
    }

    @Override
    int maxLeaseSeconds() {
      return maxLeaseSeconds;
    }

    @Override
    public CompletionStage<List<OutboundDelivery>> next(Caller caller, Demand demand) {
      return poll(demand, lease().orElseThrow(), threads.now().plus(demand.timeout()));
    }

    @Override
    public CompletionStage<List<? extends RequestDecision<?>>> settle(
        Caller caller, Settlement how, List<DeliverySettlement> deliveries) {
      return commands.run(
          Commands.Kind.valueOf(how.name()),
          () ->
              deliveries.stream().map(one -> RequestDecision.from(() -> apply(how, one))).toList());
    }

    private CompletionStage<List<OutboundDelivery>> poll(
        Demand demand, Duration lease, Instant deadline) {
      WaitingClient client = demand.client();
      client.authenticate();
      if (!client.isThere()) {
        return CompletableFuture.completedStage(List.of());
      }
      require();
      Duration left = Duration.between(threads.now(), deadline);
      CompletableFuture<Void> arrival = new CompletableFuture<>();
      waiters.add(arrival);
      return commands
          .run(
              Commands.Kind.RECEIVE,
              () -> client.isThere() ? take(demand, lease) : List.<OutboundDelivery>of())
          .thenCompose(
              page -> {
                if (!page.isEmpty() || left.compareTo(Duration.ZERO) <= 0) {
                  return CompletableFuture.completedStage(page);
                }
                client.waits(() -> arrival.complete(null));
                threads.schedule(left, () -> arrival.complete(null));
                return arrival.thenComposeAsync(
                    nothing -> poll(demand, lease, deadline), client.executor(threads));
              });
    }

    private List<OutboundDelivery> take(Demand demand, Duration lease) {
      Instant until = leaseEnd(lease);
      List<OutboundDelivery> page = new ArrayList<>();
      int bytes = 0;
      for (Stored message : messages.values()) {
        if (message.state.equals("READY")) {
          bytes += message.body.payload().length();
          if (page.size() == demand.messages() || (bytes > PAGE_BYTES && !page.isEmpty())) {
            break;
          }
          message.state = "LEASED";
          message.token = "token-" + ++fence;
          message.leaseUntil = until;
          page.add(
              new OutboundDelivery.Builder(message.id, threads.now())
                  .leased(++message.deliveries, fence)
                  .expires(message.expiresAt, threads.now())
                  .annotate("token", shown(message.token))
                  .build(message.body, message.token, 0));
        }
      }
      return page;
    }
  }

  private String apply(Settlement how, DeliverySettlement delivery) {
    Stored message = leased(delivery.token());
    switch (how) {
      case ACK -> message.state = "ACKED";
      case NACK -> message.state = (delivery.isFinal() ? "PARKED " : "NACKED ") + delivery.reason();
      case RENEW -> message.leaseUntil = leaseEnd(delivery.lease());
      case RELEASE -> {
        message.state = "READY";
        notifyWaiters();
      }
    }
    return message.state;
  }

  private Instant leaseEnd(Duration lease) {
    if (lease.toSeconds() > maxLeaseSeconds) {
      throw new ValidationFailedException("leaseSeconds", "is above the limit of the queue");
    }
    return threads.now().plus(lease);
  }

  private Stored leased(String token) {
    Stored message =
        messages.values().stream()
            .filter(any -> token.equals(any.token) && any.state.equals("LEASED"))
            .findFirst()
            .orElseThrow(() -> new RestanteException(ErrorCode.STALE_LEASE, "The lease is stale."));
    if (!message.state().equals("LEASED")) {
      throw new RestanteException(ErrorCode.LEASE_EXPIRED, "The lease has expired.");
    }
    return message;
  }

  private void store(Stored message) {
    messages.putIfAbsent(message.id, message);
    notifyWaiters();
  }

  private void notifyWaiters() {
    List<CompletableFuture<Void>> all = List.copyOf(waiters);
    waiters.clear();
    all.forEach(waiter -> waiter.complete(null));
  }
}
