package io.restante.queue;

import io.restante.error.Ranges;
import io.restante.identifier.Ids;
import java.util.Objects;

/**
 * The priority and the fairness key of a message. The messages of a queue that agree in both form a
 * subqueue. A receive takes the highest priority first, and the subqueues of a priority take turns.
 *
 * @param priority 0 to 9. The most urgent is 9
 * @param fairnessKey an identifier, such as the name of a tenant, or null. It is stored unencrypted
 */
public record Subqueue(int priority, String fairnessKey) {
  /** The most urgent priority. The least urgent is 0. */
  public static final int HIGHEST_PRIORITY = 9;

  /** The priority of a message that has no other one. */
  public static final int DEFAULT_PRIORITY = 4;

  /** The messages with the default priority and without a key. */
  public static final Subqueue PLAIN = new Subqueue(DEFAULT_PRIORITY, null);

  /**
   * @throws io.restante.error.ValidationFailedException if a field is out of bounds
   */
  public Subqueue {
    if (priority < 0 || priority > HIGHEST_PRIORITY) {
      Ranges.exceeded("priority", "must be 0 to " + HIGHEST_PRIORITY);
    }
    if (fairnessKey != null) {
      Ids.require("fairnessKey", fairnessKey);
    }
  }

  /** Returns the subqueue for two optional fields. */
  public static Subqueue of(Integer priority, String fairnessKey) {
    return priority == null && fairnessKey == null
        ? PLAIN
        : new Subqueue(Objects.requireNonNullElse(priority, DEFAULT_PRIORITY), fairnessKey);
  }

  /** Returns true for the default priority without a key. */
  public boolean isPlain() {
    return priority == DEFAULT_PRIORITY && fairnessKey == null;
  }

  /** Returns the priority as JSON has it: null for plain messages. */
  public Integer priorityUnlessPlain() {
    return isPlain() ? null : priority;
  }
}
