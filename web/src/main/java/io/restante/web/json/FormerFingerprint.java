package io.restante.web.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.restante.due.SendItem;
import io.restante.queue.Subqueue;

/**
 * The fingerprint that builds before migration 023 stored. Their items for a queue, in schedules
 * and sagas, had no subqueue. Later builds hash {@link Subqueue#PLAIN} in its place, and both forms
 * are released.
 */
public final class FormerFingerprint {
  private static final ObjectWriter WRITER =
      Json.copyOfMapper()
          .addMixIn(SendItem.ToQueue.class, WithoutPlainSubqueue.class)
          .writer(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS);

  private FormerFingerprint() {}

  /**
   * Returns a hash as {@link Json#fingerprint} does, but without plain subqueues. Other subqueues
   * count, so that a request with a priority is not taken for one without it.
   */
  public static byte[] of(Object request) {
    return Json.sha256(WRITER, request);
  }

  interface WithoutPlainSubqueue {
    @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = Plain.class)
    Subqueue subqueue();
  }

  /** Jackson leaves out the values that this filter equals. */
  static final class Plain {
    @Override
    public boolean equals(Object value) {
      return value instanceof Subqueue subqueue && subqueue.isPlain();
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }
}
