package io.restante.test.group;

import io.restante.test.group.ModelEvents.Event;
import io.restante.test.group.ModelEvents.Filter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A simple model of a consumer group, in memory. {@link GroupModelIT} compares real groups with it.
 * The answers are states and error codes.
 *
 * <p>The model examines no event behind the last one that it delivered. The real group may also
 * have examined the events after it that its filter excludes. So the model knows a lowest and a
 * highest value of {@code checkpoint} and {@code issued}. Without a filter, they are equal.
 */
final class ModelGroup {

  static final String OK = "OK";
  static final Duration RETRY = Duration.ofSeconds(1);

  /** The settings that the test chooses. */
  record Settings(int maxAttempts, int maxWindow, String parkedHead, boolean strict) {}

  /** A lease, as its token names it. */
  record Lease(long position, int number, int generation) {}

  /**
   * An event that was examined and is not finished.
   *
   * @param lease the number of its last lease
   * @param until the end of a lease or of a delay
   */
  private record Unfinished(String state, int attempts, int lease, Instant until) {

    Unfinished become(String next, Instant then) {
      return new Unfinished(next, attempts, lease, then);
    }

    /** Returns true if the event can be leased: it is ready, or its lease or delay is over. */
    boolean isAvailable(Instant now) {
      return !state.equals("DEAD_LETTERED") && !state.equals("WAITING") && !until.isAfter(now);
    }
  }

  private final ModelEvents topic;
  private final Settings settings;
  private final TreeMap<Long, Unfinished> unfinished = new TreeMap<>();

  /** The dead letters, with true for those that were redriven and are not finished. */
  private final Map<Long, Boolean> deadLetters = new TreeMap<>();

  /** Unfinished events that were finished before. They do not hold the checkpoint. */
  private final Set<Long> repeated = new HashSet<>();

  /** Those of them that were replayed, and that the topic must keep. */
  private final TreeSet<Long> replayed = new TreeSet<>();

  private Filter filter;
  private Instant now;
  private boolean paused;
  private int generation = 1;
  private int leases;
  private long checkpoint;
  private long issued;

  ModelGroup(ModelEvents topic, Settings settings, Filter filter, Instant now) {
    this.topic = topic;
    this.settings = settings;
    this.filter = filter;
    this.now = now;
  }

  Filter filter() {
    return filter;
  }

  boolean isPaused() {
    return paused;
  }

  int generation() {
    return generation;
  }

  int unfinished() {
    return unfinished.size();
  }

  /**
   * Returns the number of rows. Of the events of a key that were never finished, only one has a
   * row.
   */
  int rows() {
    return repeated.size() + (int) neverFinished().map(this::orderKey).distinct().count();
  }

  boolean needs(long through) {
    return checkpoint < through || replayed.floor(through) != null;
  }

  /** Returns the state of an event, or null if the model does not know whether it was examined. */
  String state(long position) {
    Unfinished event = unfinished.get(position);
    if (event != null) {
      return event.isAvailable(now) ? "READY" : event.state();
    }
    if (deadLetters.containsKey(position)) {
      return "DEAD_LETTERED";
    }
    if (position > issued) {
      return position > highestIssued() ? "NEW" : null;
    }
    return filter.accepts(topic.at(position)) ? "ACKED" : "FILTERED";
  }

  private Stream<Long> neverFinished() {
    return unfinished.keySet().stream().filter(position -> !repeated.contains(position));
  }

  private Long oldest() {
    return neverFinished().findFirst().orElse(null);
  }

  private Object orderKey(long position) {
    String key = topic.at(position).key();
    return settings.strict() && key != null ? key : position;
  }

  /** Returns the first other unfinished event with the same key. */
  private Optional<Long> rival(long position) {
    return unfinished.keySet().stream()
        .filter(other -> other != position && orderKey(other).equals(orderKey(position)))
        .findFirst();
  }

  private void add(long position) {
    unfinished.put(
        position, new Unfinished(rival(position).isPresent() ? "WAITING" : "READY", 0, 0, now));
  }

  long lowestCheckpoint() {
    return checkpoint;
  }

  long highestCheckpoint() {
    return oldest() == null ? highestIssued() : checkpoint;
  }

  long lowestIssued() {
    return issued;
  }

  long highestIssued() {
    return newEvents().findFirst().orElse(topic.last() + 1) - 1;
  }

  int attempts(long position) {
    return unfinished.get(position).attempts();
  }

  /** Returns the dead letters that were not redriven. */
  List<Long> deadLetters() {
    return deadLetters.keySet().stream().filter(position -> !deadLetters.get(position)).toList();
  }

  int allDeadLetters() {
    return deadLetters.size();
  }

  void pause() {
    paused = true;
  }

  String resume() {
    if (settings.parkedHead().equals("PAUSE")
        && unfinished.values().stream().anyMatch(event -> event.state().equals("DEAD_LETTERED"))) {
      return "CONFLICT";
    }
    paused = false;
    return OK;
  }

  /** Leases events. Returns the leases in order. */
  List<Lease> receive(int most, int mostBytes, Duration length) {
    List<Lease> page = new ArrayList<>();
    int bytes = 0;
    for (long position : candidates()) {
      if (position > issued && page.size() < most && rival(position).isPresent()) {
        add(position);
        issued = position;
        moveCheckpoint();
        continue;
      }
      boolean last = isLastAttempt(position);
      bytes += topic.at(position).bytes();
      if (page.size() == most
          || bytes > mostBytes
          || (last && !page.isEmpty())
          || (position > issued && isWindowFull())) {
        break;
      }
      page.add(lease(position, length));
      if (last) {
        break;
      }
    }
    return page;
  }

  /** Returns the events that are available again, and then the new ones. */
  private List<Long> candidates() {
    Stream<Long> again =
        unfinished.keySet().stream().filter(position -> unfinished.get(position).isAvailable(now));
    return Stream.concat(again, newEvents().boxed()).toList();
  }

  private LongStream newEvents() {
    return topic.after(issued).filter(filter::accepts).mapToLong(Event::position);
  }

  /** Returns true if the event was delivered before and has only one attempt left. */
  private boolean isLastAttempt(long position) {
    return unfinished.containsKey(position)
        && attempts(position) > 0
        && attempts(position) + 1 >= settings.maxAttempts();
  }

  /** Counts the events that were delivered, from the oldest unfinished one on. */
  private boolean isWindowFull() {
    Long oldest = oldest();
    return oldest != null
        && topic
                .after(oldest - 1)
                .filter(event -> event.position() <= issued && filter.accepts(event))
                .count()
            >= settings.maxWindow();
  }

  private Lease lease(long position, Duration length) {
    int attempts = unfinished.containsKey(position) ? attempts(position) : 0;
    leases++;
    unfinished.put(position, new Unfinished("LEASED", attempts + 1, leases, now.plus(length)));
    issued = Math.max(issued, position);
    moveCheckpoint();
    return new Lease(position, leases, generation);
  }

  private void moveCheckpoint() {
    Long oldest = oldest();
    checkpoint = oldest == null ? issued : oldest - 1;
  }

  /** Returns true if this is the last lease of its event and was not settled. It may be over. */
  boolean isPresent(Lease lease) {
    Unfinished event = unfinished.get(lease.position());
    return lease.generation() == generation
        && event != null
        && event.lease() == lease.number()
        && event.state().equals("LEASED");
  }

  /** Settles a lease. Returns the new state of its event, or an error code. */
  String settle(String how, Lease lease, Duration length) {
    if (lease.generation() != generation) {
      return "TOKEN_INVALID";
    }
    if (!isPresent(lease)) {
      return "STALE_LEASE";
    }
    long position = lease.position();
    Unfinished event = unfinished.get(position);
    if (event.isAvailable(now)) {
      return "LEASE_EXPIRED";
    }
    return switch (how) {
      case "ack" -> {
        finish(position);
        yield "ACKED";
      }
      case "nack" -> {
        if (event.attempts() >= settings.maxAttempts()) {
          park(position);
          yield "DEAD_LETTERED";
        }
        Duration delay = RETRY.multipliedBy(1L << (event.attempts() - 1));
        unfinished.put(position, event.become("SCHEDULED", now.plus(delay)));
        yield "SCHEDULED";
      }
      case "renew" -> {
        unfinished.put(position, event.become("LEASED", now.plus(length)));
        yield "LEASED";
      }
      default -> {
        unfinished.put(
            position, new Unfinished("READY", event.attempts() - 1, lease.number(), now));
        yield "READY";
      }
    };
  }

  private void finish(long position) {
    if (unfinished.remove(position) != null) {
      rival(position).ifPresent(next -> unfinished.put(next, new Unfinished("READY", 0, 0, now)));
    }
    repeated.remove(position);
    replayed.remove(position);
    deadLetters.remove(position);
    moveCheckpoint();
  }

  private void park(long position) {
    if (!settings.parkedHead().equals("CONTINUE")) {
      unfinished.computeIfPresent(position, (p, event) -> event.become("DEAD_LETTERED", now));
      paused |= settings.parkedHead().equals("PAUSE");
    } else {
      finish(position);
    }
    deadLetters.put(position, false);
  }

  void redrive(long position) {
    deadLetters.put(position, true);
    replayed.remove(position);
    if (unfinished.replace(position, new Unfinished("READY", 0, 0, now)) == null) {
      repeated.add(position);
      add(position);
    }
  }

  /** Returns the number of replayed events, or an error code. */
  String replay(long position) {
    if (deadLetters.containsKey(position)) {
      return "CONFLICT";
    }
    if (!"ACKED".equals(state(position))) {
      return "0";
    }
    repeated.add(position);
    replayed.add(position);
    add(position);
    return "1";
  }

  void discard(List<Long> positions) {
    positions.forEach(this::finish);
  }

  /** Begins a new generation after a position, without unfinished events. */
  void restart(long position, Filter wanted) {
    filter = wanted;
    generation++;
    unfinished.clear();
    repeated.clear();
    replayed.clear();
    deadLetters.keySet().removeIf(dead -> dead > position);
    deadLetters.replaceAll((dead, redriven) -> false);
    checkpoint = position;
    issued = position;
  }

  /** Moves the clock. Events whose last lease has expired become dead letters. */
  void moveClock(Instant then) {
    now = then;
    unfinished.keySet().stream()
        .filter(
            position ->
                unfinished.get(position).state().equals("LEASED")
                    && unfinished.get(position).isAvailable(now)
                    && attempts(position) >= settings.maxAttempts())
        .toList()
        .forEach(this::park);
  }
}
