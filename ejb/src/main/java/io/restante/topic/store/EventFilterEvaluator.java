package io.restante.topic.store;

import io.restante.access.Protection;
import io.restante.engine.body.EncryptedBody;
import io.restante.engine.body.MessageHead;
import io.restante.engine.selector.MessageFields;
import io.restante.engine.selector.Selector;
import io.restante.engine.selector.SelectorTimer;
import io.restante.topic.EventFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which events of a topic a filter selects. For a selector, it reads and decrypts them. An
 * event that cannot be decrypted is selected, so that it becomes a dead letter and is not skipped.
 *
 * <p>An evaluator serves one transaction or one read, and its searches share one time limit.
 */
public final class EventFilterEvaluator {
  /** The most bytes that are decrypted at once, unless one event has more. */
  public static final int MAX_DECRYPTED_BYTES = 4 << 20;

  private final EventFilter filter;
  private final Selector selector;
  private final EventStore store;
  private final EventEncryption encryption;
  private final SelectorTimer timer;

  /**
   * The first events of a list.
   *
   * @param selected those that the filter selects
   * @param decided how many events of the list were decided
   * @param bytes the size of those that were decrypted
   */
  public record FilterResult(List<StoredEvent> selected, int decided, long bytes) {}

  public EventFilterEvaluator(EventFilter filter, EventStore store, EventEncryption encryption) {
    this(filter, store, encryption, new SelectorTimer());
  }

  public EventFilterEvaluator(
      EventFilter filter, EventStore store, EventEncryption encryption, SelectorTimer timer) {
    this.timer = timer;
    this.filter = filter;
    this.selector = Selector.parse(filter.selector()).orElse(null);
    this.store = store;
    this.encryption = encryption;
  }

  public boolean hasSelector() {
    return selector != null;
  }

  /** Returns true if the selector names a protected header. */
  public boolean reads(Protection parts) {
    return hasSelector() && !parts.isEmpty() && selector.reads(parts);
  }

  /** Returns true if the selector of a filter names a protected header. */
  public static boolean reads(EventFilter filter, Protection parts) {
    return !parts.isEmpty()
        && Selector.parse(filter.selector()).filter(found -> found.reads(parts)).isPresent();
  }

  /** Returns false if the selector has used up its time, so that a search must continue later. */
  public boolean hasTime() {
    return timer.hasTime();
  }

  /**
   * Decides as many events as fit into the time and some bytes. The first event always fits into
   * the bytes.
   *
   * @param finishesFirst true to decide the first event, however long that takes
   * @throws io.restante.platform.keys.MissingKeyException if this node lacks the key of one of them
   */
  public FilterResult first(List<StoredEvent> events, long mostBytes, boolean finishesFirst) {
    return decide(events, mostBytes, finishesFirst ? 1 : 0);
  }

  /**
   * @param untimed how many events the selector decides without a time limit
   */
  private FilterResult decide(List<StoredEvent> events, long mostBytes, int untimed) {
    List<StoredEvent> matching = new ArrayList<>();
    long bytes = 0;
    int decided = 0;
    for (StoredEvent event : events) {
      if (event.matches(filter)) {
        if (hasSelector() && bytes > 0 && bytes + event.bytes() > mostBytes) {
          break;
        }
        matching.add(event);
        bytes += hasSelector() ? event.bytes() : 0;
      }
      decided++;
    }
    if (!hasSelector() || matching.isEmpty()) {
      return new FilterResult(matching, decided, bytes);
    }
    Map<Long, EncryptedBody> bodies =
        store.bodies(
            matching.get(0).topicId(), matching.stream().map(StoredEvent::position).toList());
    List<StoredEvent> selected = new ArrayList<>();
    for (int i = 0; i < matching.size(); i++) {
      StoredEvent event = matching.get(i);
      Optional<Boolean> isSelected = selects(event, bodies.get(event.position()), i >= untimed);
      if (isSelected.isEmpty()) {
        return new FilterResult(selected, events.indexOf(event), bytes);
      }
      if (isSelected.get()) {
        selected.add(event);
      }
    }
    return new FilterResult(selected, decided, bytes);
  }

  /** Decides the first event, and as many further ones as fit into the time. */
  public FilterResult inTime(List<StoredEvent> events) {
    List<StoredEvent> selected = new ArrayList<>();
    int decided = 0;
    long bytes = 0;
    while (decided < events.size() && hasTime()) {
      FilterResult part =
          first(events.subList(decided, events.size()), MAX_DECRYPTED_BYTES, decided == 0);
      selected.addAll(part.selected());
      decided += part.decided();
      bytes += part.bytes();
    }
    return new FilterResult(selected, decided, bytes);
  }

  /** Returns the events that the filter selects, and stops to decrypt when it has enough. */
  public List<StoredEvent> selected(List<StoredEvent> events, int enough) {
    List<StoredEvent> selected = new ArrayList<>();
    int decided = 0;
    while (decided < events.size() && selected.size() < enough) {
      FilterResult part =
          decide(events.subList(decided, events.size()), MAX_DECRYPTED_BYTES, events.size());
      selected.addAll(part.selected());
      decided += part.decided();
    }
    return selected;
  }

  /** Returns nothing if the time is over. */
  private Optional<Boolean> selects(StoredEvent event, EncryptedBody body, boolean isTimed) {
    return encryption
        .head(event, body)
        .map(head -> fields(event, head))
        .map(fields -> timer.matches(selector, fields, isTimed))
        .orElse(Optional.of(true));
  }

  private static MessageFields fields(StoredEvent event, MessageHead head) {
    return new MessageFields(
        head,
        MessageFields.RowFields.ofEvent(
            event.eventId(), event.totals().publishedAt(), event.type(), event.key()),
        Protection.NONE);
  }
}
