package io.restante.topic.store;

import io.restante.access.Protection;
import io.restante.engine.body.EncryptedBody;
import io.restante.engine.body.MessageHead;
import io.restante.engine.selector.MessageFields;
import io.restante.engine.selector.Selector;
import io.restante.topic.EventFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Decides which events of a topic a filter selects. For a selector, it reads and decrypts them. An
 * event that cannot be decrypted is selected, so that it becomes a dead letter and is not skipped.
 */
public final class EventFilterEvaluator {
  /** The most bytes that are decrypted at once, unless one event has more. */
  public static final int MAX_DECRYPTED_BYTES = 4 << 20;

  private final EventFilter filter;
  private final Selector selector;
  private final EventStore store;
  private final EventEncryption encryption;

  /**
   * The first events of a list.
   *
   * @param selected those that the filter selects
   * @param decided how many events of the list were decided
   * @param bytes the size of those that were decrypted
   */
  public record FilterResult(List<StoredEvent> selected, int decided, long bytes) {}

  public EventFilterEvaluator(EventFilter filter, EventStore store, EventEncryption encryption) {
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

  /**
   * Decides the first event, and as many of the next ones as fit into some bytes.
   *
   * @throws io.restante.platform.keys.MissingKeyException if this node lacks the key of one of them
   */
  public FilterResult first(List<StoredEvent> events, long mostBytes) {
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
    return new FilterResult(
        hasSelector() && !matching.isEmpty() ? bySelector(matching) : matching, decided, bytes);
  }

  /** Returns the events that the filter selects, and stops to decrypt when it has enough. */
  public List<StoredEvent> selected(List<StoredEvent> events, int enough) {
    List<StoredEvent> selected = new ArrayList<>();
    int decided = 0;
    while (decided < events.size() && selected.size() < enough) {
      FilterResult part = first(events.subList(decided, events.size()), MAX_DECRYPTED_BYTES);
      selected.addAll(part.selected());
      decided += part.decided();
    }
    return selected;
  }

  private List<StoredEvent> bySelector(List<StoredEvent> events) {
    Map<Long, EncryptedBody> bodies =
        store.bodies(events.get(0).topicId(), events.stream().map(StoredEvent::position).toList());
    return events.stream()
        .filter(
            event ->
                encryption
                    .head(event, bodies.get(event.position()))
                    .map(head -> selector.matches(fields(event, head)))
                    .orElse(true))
        .toList();
  }

  private static MessageFields fields(StoredEvent event, MessageHead head) {
    return new MessageFields(
        head,
        MessageFields.RowFields.ofEvent(
            event.eventId(), event.totals().publishedAt(), event.type(), event.key()),
        Protection.NONE);
  }
}
