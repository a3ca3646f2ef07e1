package io.restante.queue.subqueue;

import io.restante.queue.Subqueue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The order that {@code docs/api/subqueues.md} describes, with plain lists. */
final class TurnsModel {
  private final int limit;
  private final List<Subqueue> turns = new ArrayList<>(List.of(Subqueue.PLAIN));
  private final Map<String, Message> messages = new LinkedHashMap<>();
  private long nextPlace;

  private record Message(String id, Subqueue subqueue, long place, boolean leased) {}

  /**
   * @param limit the most leases of a key, or 0 for no limit
   */
  TurnsModel(int limit) {
    this.limit = limit;
  }

  /** Returns the ids of the leased messages, or of the ready ones. */
  List<String> ids(boolean leased) {
    return messages.values().stream().filter(m -> m.leased() == leased).map(Message::id).toList();
  }

  void send(Subqueue subqueue, String id) {
    put(new Message(id, subqueue, nextPlace++, false));
  }

  void finish(String id) {
    messages.remove(id);
    reviewTurns();
  }

  void release(String id) {
    Message message = messages.get(id);
    put(new Message(id, message.subqueue(), message.place(), false));
  }

  void retry(String id) {
    Subqueue subqueue = messages.get(id).subqueue();
    finish(id);
    send(subqueue, id);
  }

  List<String> receive(int most) {
    List<String> leased = new ArrayList<>();
    for (int priority = Subqueue.HIGHEST_PRIORITY; priority >= 0; priority--) {
      while (leased.size() < most && hasMessage(priority)) {
        Subqueue next = turnsOf(priority).get(0);
        turns.remove(next);
        turns.add(next);
        first(next)
            .ifPresent(
                message -> {
                  put(new Message(message.id(), next, message.place(), true));
                  leased.add(message.id());
                });
      }
    }
    return leased;
  }

  private boolean hasMessage(int priority) {
    return turnsOf(priority).stream().anyMatch(subqueue -> first(subqueue).isPresent());
  }

  private List<Subqueue> turnsOf(int priority) {
    return turns.stream().filter(subqueue -> subqueue.priority() == priority).toList();
  }

  private Optional<Message> first(Subqueue subqueue) {
    return messages.values().stream()
        .filter(message -> !message.leased() && message.subqueue().equals(subqueue))
        .min(Comparator.comparingLong(Message::place));
  }

  private void put(Message message) {
    messages.put(message.id(), message);
    reviewTurns();
  }

  private void reviewTurns() {
    turns.removeIf(subqueue -> !isDue(subqueue));
    for (Message message : messages.values()) {
      if (!turns.contains(message.subqueue()) && isDue(message.subqueue())) {
        turns.add(message.subqueue());
      }
    }
  }

  private boolean isDue(Subqueue subqueue) {
    return subqueue.isPlain()
        || (first(subqueue).isPresent() && !isAtLimit(subqueue.fairnessKey()));
  }

  private boolean isAtLimit(String key) {
    return key != null
        && limit > 0
        && messages.values().stream()
                .filter(message -> message.leased() && key.equals(message.subqueue().fairnessKey()))
                .count()
            >= limit;
  }
}
