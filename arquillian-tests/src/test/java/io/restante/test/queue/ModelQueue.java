package io.restante.test.queue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A simple model of a queue, in memory. {@link QueueModelIT} compares the real queue with it. The
 * answers are states and error codes.
 */
final class ModelQueue {

  private static final AtomicLong RANKS = new AtomicLong();

  static final String OK = "OK";
  static final String DUPLICATE = "DUPLICATE";

  private final int maxAttempts;
  private final Limits limits;
  private final boolean strict;
  private final boolean block;
  private final Duration retry;
  private final Map<String, Message> messages = new LinkedHashMap<>();
  private final ModelTurns turns = new ModelTurns();
  private boolean hasGroups;
  private int perKey;
  private Expiry expiry = new Expiry(0, false, 0);
  private long expired;
  private List<String> replaced = List.of();

  /** The rate is one lease in this time, or unlimited if it is 0. */
  private long leaseMillis;

  private Instant nextLease = Instant.EPOCH;
  private Instant now;
  private long sequence;
  private long readySequence;

  ModelQueue(
      int maxAttempts, Limits limits, boolean strict, boolean block, Duration retry, Instant now) {
    this.maxAttempts = maxAttempts;
    this.limits = limits;
    this.strict = strict;
    this.block = block;
    this.retry = retry;
    this.now = now;
  }

  /** The limits in messages and bytes, and the largest payload of a message. */
  record Limits(
      int stored,
      int inFlight,
      int dead,
      int storedBytes,
      int inFlightBytes,
      int deadBytes,
      int payload) {}

  /** The settings for expiry and debounce. A time of 0 seconds is none. */
  record Expiry(int ttl, boolean parks, int longestDelay) {}

  /** A replace key. There are two senders, of which one may cancel. */
  record Replacing(String key, boolean mayCancel) {}

  static final class Message {
    final String id;
    final String key;
    int bytes;
    Instant expiresAt;
    Replacing replacing;
    Instant chainSince;

    /** Rises with each send or preparation. */
    final long rank = RANKS.incrementAndGet();

    boolean isParkedByExpiry;

    /** Whether it waits for the end of its delivery delay to join its group. */
    boolean isOutsideGroup;

    ModelTurns.Name subqueue;

    /** Whether it is ready, and known to be the first of its ordering key. */
    boolean placed;

    /** Whether an application has acknowledged it, and its node has died before the batch. */
    boolean marked;

    String state;
    long version = 1;
    int generation = 1;
    int attempts;
    int leases;
    Instant notBefore;
    Instant leaseUntil;
    long place;
    long order;
    long sequence;

    private Message(String id, String key, int bytes, Instant expiresAt) {
      this.id = id;
      this.key = key;
      this.bytes = bytes;
      this.expiresAt = expiresAt;
    }

    private void become(String next) {
      state = next;
      version++;
      leaseUntil = null;
      placed = false;
      marked = false;
      isParkedByExpiry &= isParked();
    }

    String shownState() {
      return marked ? "ACKED" : state;
    }

    long shownVersion() {
      return marked ? version + 1 : version;
    }

    private boolean isTerminal() {
      return List.of("ACKED", "CANCELLED", "EXPIRED").contains(state);
    }

    boolean isParked() {
      return List.of("DEAD_LETTERED", "PENDING_DEAD_LETTER").contains(state);
    }

    private Instant due() {
      return switch (state) {
        case "READY" -> expiresAt;
        case "SCHEDULED" ->
            expiresAt != null && expiresAt.isBefore(notBefore) ? expiresAt : notBefore;
        case "LEASED" -> leaseUntil;
        default -> null;
      };
    }
  }

  Map<String, Message> messages() {
    return messages;
  }

  long count(String state) {
    return messages.values().stream().filter(m -> m.state.equals(state)).count();
  }

  long bytes(String state) {
    return messages.values().stream()
        .filter(m -> m.state.equals(state))
        .mapToLong(m -> m.bytes)
        .sum();
  }

  boolean isStrict() {
    return strict;
  }

  void setMessageGroups(boolean isOn) {
    hasGroups = isOn;
  }

  /**
   * Returns the ordering key for a choice of a run. With message groups, some choices mean none.
   */
  String orderingKey(String choice) {
    return !strict || (hasGroups && List.of("c", "i", "j").contains(choice)) ? null : choice;
  }

  long stored() {
    return messages.values().stream().filter(m -> !m.isTerminal()).count();
  }

  long storedBytes() {
    return messages.values().stream().filter(m -> !m.isTerminal()).mapToLong(m -> m.bytes).sum();
  }

  String enqueue(
      String id,
      String key,
      ModelTurns.Name subqueue,
      int bytes,
      Instant notBefore,
      Instant expiresAt) {
    return enqueue(draft(id, key, subqueue, bytes, notBefore, expiresAt));
  }

  static Message draft(
      String id,
      String key,
      ModelTurns.Name subqueue,
      int bytes,
      Instant notBefore,
      Instant expiresAt) {
    Message message = new Message(id, key, bytes, expiresAt);
    message.subqueue = subqueue;
    message.notBefore = notBefore;
    return message;
  }

  String enqueue(Message message) {
    String id = message.id;
    String key = message.key;
    int bytes = message.bytes;
    Instant notBefore = message.notBefore;
    Instant expiresAt = message.expiresAt;
    replaced = List.of();
    Message earlier = messages.get(id);
    if (earlier != null) {
      return earlier.bytes == bytes && Objects.equals(earlier.key, key) ? DUPLICATE : "CONFLICT";
    }
    if (bytes > limits.payload()) {
      return "VALIDATION_FAILED";
    }
    if (expiresAt != null
        && (!expiresAt.isAfter(now) || (notBefore != null && !expiresAt.isAfter(notBefore)))) {
      return "VALIDATION_FAILED";
    }
    if (hasConflict(message)) {
      return "CONFLICT";
    }
    List<Message> older = covered(message);
    if (stored() - older.size() >= limits.stored()
        || storedBytes() + bytes - older.stream().mapToLong(m -> m.bytes).sum()
            > limits.storedBytes()) {
      return "RESOURCE_EXHAUSTED";
    }
    store(message);
    return OK;
  }

  boolean hasConflict(Message message) {
    return covered(message).stream().anyMatch(m -> !Objects.equals(m.key, message.key));
  }

  /** Stores a message that was checked before. */
  void store(Message message) {
    List<Message> older =
        covered(message).stream()
            .filter(m -> m.rank < message.rank && Objects.equals(m.key, message.key))
            .toList();
    older.forEach(this::replace);
    replaced = older.stream().map(m -> m.id).toList();
    message.chainSince =
        older.stream().map(m -> m.chainSince).min(Comparator.naturalOrder()).orElse(now);
    Instant due = message.notBefore == null ? now : message.notBefore;
    Instant latest = message.chainSince.plusSeconds(expiry.longestDelay());
    if (message.replacing != null && expiry.longestDelay() > 0 && due.isAfter(latest)) {
      due = latest;
    }
    if (message.expiresAt == null && expiry.ttl() > 0) {
      message.expiresAt = (due.isAfter(now) ? due : now).plusSeconds(expiry.ttl());
    }
    message.sequence = ++sequence;
    message.order = message.sequence;
    begin(message, due);
    messages.put(message.id, message);
    changed(message);
    replaceOutdated();
    placeHeads();
  }

  /** Returns the ids of the messages that the last send has replaced. */
  List<String> replaced() {
    return replaced;
  }

  long expired() {
    return expired;
  }

  Instant now() {
    return now;
  }

  void set(Expiry settings) {
    expiry = settings;
  }

  /** Returns the messages that a selector may lease. */
  List<Message> available() {
    return messages.values().stream().filter(m -> m.placed && limitOfLeases(m).isEmpty()).toList();
  }

  private List<Message> covered(Message newer) {
    return newer.replacing == null
        ? List.of()
        : replaceable().stream()
            .filter(m -> m.replacing.key().equals(newer.replacing.key()))
            .filter(m -> newer.replacing.mayCancel() || !m.replacing.mayCancel())
            .toList();
  }

  private List<Message> replaceable() {
    return messages.values().stream()
        .filter(m -> m.replacing != null && m.replacing.key() != null)
        .filter(m -> List.of("READY", "SCHEDULED").contains(m.state))
        .toList();
  }

  private void replaceOutdated() {
    for (Message newer : replaceable()) {
      covered(newer).stream()
          .filter(m -> m.rank < newer.rank && Objects.equals(m.key, newer.key))
          .forEach(this::replace);
    }
  }

  private void replace(Message older) {
    older.become("CANCELLED");
    changed(older);
  }

  private void expire(Message message) {
    expired++;
    if (expiry.parks()) {
      park(message);
      message.isParkedByExpiry = true;
      message.expiresAt = null;
    } else {
      message.become("EXPIRED");
    }
  }

  /** Leases messages. Returns their ids in order. */
  List<String> receive(int most, int mostBytes, Duration lease) {
    List<String> got = new ArrayList<>();
    int bytes = 0;
    while (got.size() < most) {
      Message next =
          turns.all().stream().flatMap(name -> first(name).stream()).findFirst().orElse(null);
      if (next == null || !limitOfLeases(next).isEmpty() || bytes + next.bytes > mostBytes) {
        break;
      }
      bytes += next.bytes;
      turns.use(next.subqueue);
      lease(next, lease);
      got.add(next.id);
    }
    return got;
  }

  void lease(Message next, Duration lease) {
    next.become("LEASED");
    next.attempts++;
    next.leases++;
    next.leaseUntil = endOfLease(lease);
    nextLease = now.plusMillis(leaseMillis);
    changed(next);
  }

  /** Returns true if a lease of a message can be settled. */
  boolean isOpen(String id, int lease, int generation) {
    Message message = messages.get(id);
    return message.shownState().equals("LEASED")
        && message.leases == lease
        && message.generation == generation;
  }

  /** Settles a lease. Refuses it if the message has another lease or generation now. */
  String settle(String how, String id, int lease, int generation, Duration length) {
    Message message = messages.get(id);
    if (!isOpen(id, lease, generation)) {
      if (message.marked) {
        pass(message);
        placeHeads();
      }
      return "STALE_LEASE";
    }
    switch (how) {
      case "ack" -> message.become("ACKED");
      case "nack" -> {
        if (message.attempts >= maxAttempts) {
          park(message);
        } else {
          message.become("SCHEDULED");
          message.notBefore = now.plus(retry.multipliedBy(1L << (message.attempts - 1)));
        }
      }
      case "renew" -> {
        message.version++;
        message.leaseUntil = endOfLease(length);
      }
      default -> {
        message.attempts--;
        message.become("READY");
      }
    }
    changed(message);
    replaceOutdated();
    placeHeads();
    return message.state;
  }

  String cancel(String id, long version) {
    Message message = messages.get(id);
    if (message.shownVersion() != version) {
      return "REVISION_CONFLICT";
    }
    if (message.isTerminal() || message.marked) {
      return "CONFLICT";
    }
    message.become("CANCELLED");
    changed(message);
    placeHeads();
    return OK;
  }

  void purge() {
    for (Message message : messages.values()) {
      if (List.of("READY", "SCHEDULED").contains(message.state)) {
        message.become("CANCELLED");
        changed(message);
      }
    }
    placeHeads();
  }

  /** Sets the limit for each key, and the time between two leases. It is 0 or at least a second. */
  void limit(int ofKey, long millis) {
    nextLease = millis == leaseMillis ? nextLease : Instant.EPOCH;
    leaseMillis = millis;
    perKey = ofKey;
    reviewAll();
  }

  /** A repair gives new turns, in the order of the keys. */
  void repair() {
    turns.clear();
    reviewAll();
  }

  String redrive(String id, long version) {
    Message message = messages.get(id);
    if (message.shownVersion() != version) {
      return "REVISION_CONFLICT";
    }
    if (!message.isParked() || (isExpired(message) && !expiry.parks())) {
      return "CONFLICT";
    }
    message.expiresAt = isExpired(message) ? null : message.expiresAt;
    message.generation++;
    message.replacing = message.replacing == null ? null : new Replacing(null, false);
    message.isParkedByExpiry = false;
    message.attempts = 0;
    message.leases++;
    message.order = ++sequence;
    message.version++;
    begin(message, null);
    changed(message);
    placeHeads();
    return OK;
  }

  String park(String id, long version) {
    Message message = messages.get(id);
    if (message.shownVersion() != version) {
      return "REVISION_CONFLICT";
    }
    if (!message.state.equals("PENDING_DEAD_LETTER") || (isExpired(message) && !expiry.parks())) {
      return "CONFLICT";
    }
    if (!limitOfDead(message).isEmpty()) {
      return "RESOURCE_EXHAUSTED";
    }
    message.expiresAt = isExpired(message) ? null : message.expiresAt;
    message.become("DEAD_LETTERED");
    return OK;
  }

  /** Returns the field of the policy whose limit stops the message, or an empty text. */
  String limit(String id) {
    Message message = messages.get(id);
    return switch (message.state) {
      case "READY" -> isHead(message) ? limitOfLeases(message) : "";
      case "PENDING_DEAD_LETTER" -> limitOfDead(message);
      default -> "";
    };
  }

  /** Moves the clock, and applies the due transitions. */
  void advance(Instant then) {
    now = then;
    messages.values().stream()
        .filter(m -> m.due() != null && !m.due().isAfter(now))
        .sorted(Comparator.comparing(Message::due).thenComparingLong(m -> m.sequence))
        .toList()
        .forEach(this::pass);
    placeHeads();
  }

  private void pass(Message message) {
    if (message.isTerminal()) {
      return;
    }
    if (message.marked) {
      message.become("ACKED");
    } else if (message.state.equals("LEASED") && message.attempts >= maxAttempts) {
      park(message);
    } else if (isExpired(message)) {
      expire(message);
    } else {
      message.become("READY");
      message.place = ++readySequence;
      message.order = message.isOutsideGroup ? ++sequence : message.order;
      message.isOutsideGroup = false;
    }
    changed(message);
    replaceOutdated();
  }

  private void changed(Message message) {
    message.placed |= message.key == null && message.state.equals("READY");
    review(message.subqueue.key());
  }

  /** With strict order, the first messages of their keys join the subqueues after each request. */
  private void placeHeads() {
    for (Message head :
        messages.values().stream()
            .filter(m -> !m.placed && m.state.equals("READY") && isHead(m))
            .sorted(Comparator.comparingLong(m -> m.place))
            .toList()) {
      head.placed = true;
      review(head.subqueue.key());
    }
  }

  private void reviewAll() {
    messages.values().stream().map(m -> m.subqueue.key()).sorted().distinct().forEach(this::review);
  }

  private void review(String key) {
    for (int priority = 0; priority <= 9; priority++) {
      ModelTurns.Name name = new ModelTurns.Name(priority, key);
      turns.set(
          name, name.equals(ModelTurns.PLAIN) || (first(name).isPresent() && !isAtLimit(key)));
    }
  }

  private Optional<Message> first(ModelTurns.Name name) {
    return messages.values().stream()
        .filter(m -> m.placed && m.subqueue.equals(name))
        .min(Comparator.comparingLong(m -> m.place));
  }

  private boolean isAtLimit(String key) {
    return perKey > 0
        && !key.isEmpty()
        && messages.values().stream()
                .filter(m -> m.state.equals("LEASED") && m.subqueue.key().equals(key))
                .count()
            >= perKey;
  }

  private void park(Message message) {
    message.become(limitOfDead(message).isEmpty() ? "DEAD_LETTERED" : "PENDING_DEAD_LETTER");
  }

  private String limitOfLeases(Message message) {
    if (count("LEASED") >= limits.inFlight()) {
      return "maxInFlightMessages";
    }
    if (bytes("LEASED") + message.bytes > limits.inFlightBytes()) {
      return "maxInFlightBytes";
    }
    if (isAtLimit(message.subqueue.key())) {
      return "maxInFlightPerKey";
    }
    return nextLease.isAfter(now) ? "maxLeasesPerSecond" : "";
  }

  private String limitOfDead(Message message) {
    if (count("DEAD_LETTERED") >= limits.dead()) {
      return "maxDeadLetterMessages";
    }
    return bytes("DEAD_LETTERED") + message.bytes > limits.deadBytes() ? "maxDeadLetterBytes" : "";
  }

  private void begin(Message message, Instant notBefore) {
    message.notBefore = notBefore;
    boolean isDelayed = notBefore != null && notBefore.isAfter(now);
    message.isOutsideGroup = hasGroups && isDelayed;
    if (isDelayed) {
      message.state = "SCHEDULED";
    } else {
      message.state = "READY";
      message.place = ++readySequence;
    }
  }

  private boolean isHead(Message message) {
    return message.key == null
        || messages.values().stream()
            .filter(m -> message.key.equals(m.key) && !m.isOutsideGroup && m.order < message.order)
            .noneMatch(m -> !m.isTerminal() && !m.isParkedByExpiry && (block || !m.isParked()));
  }

  /** Leases end at full tenths of a second. */
  private Instant endOfLease(Duration length) {
    return Instant.ofEpochMilli((now.plus(length).toEpochMilli() + 99) / 100 * 100);
  }

  boolean isExpired(Message message) {
    return message.expiresAt != null && !message.expiresAt.isAfter(now);
  }
}
