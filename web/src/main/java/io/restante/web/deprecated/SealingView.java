package io.restante.web.deprecated;

import io.restante.engine.encryption.KeyCounts;
import io.restante.engine.encryption.KeyCounts.Count;
import io.restante.engine.encryption.KeyState;
import io.restante.engine.encryption.KeyState.Role;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The encryption keys and their rows.
 *
 * @param left the envelopes, webhooks and messages that still have an earlier key
 */
@Schema(name = "Sealing")
public record SealingView(
    long primaryKey, List<Key> keys, long clearEnvelopes, long clearQuarantined, long left) {

  static SealingView of(List<KeyState> states, List<Count> counts) {
    List<Key> keys = states.stream().map(state -> Key.of(state, counts)).toList();
    return new SealingView(
        keys.stream().filter(key -> key.role() == Role.PRIMARY).findFirst().orElseThrow().key(),
        keys,
        rows(counts, "envelope", KeyCounts.NO_KEY),
        rows(counts, "quarantined_envelope", KeyCounts.NO_KEY),
        keys.stream()
            .filter(key -> key.role() == Role.EARLIER)
            .mapToLong(
                key -> key.envelopes() + key.quarantined() + key.callbacks() + key.messages())
            .sum());
  }

  private static long rows(List<Count> counts, String table, long key) {
    return counts.stream()
        .filter(count -> count.table().equals(table) && count.key() == key)
        .mapToLong(Count::rows)
        .sum();
  }

  /**
   * A key and the numbers of its rows.
   *
   * @param mayBeRetired also considers the tables that this view does not count, such as events
   */
  @Schema(name = "SealingKey")
  public record Key(
      long key,
      Role role,
      long envelopes,
      long quarantined,
      long keptAnswers,
      long callbacks,
      long messages,
      boolean mayBeRetired) {

    static Key of(KeyState state, List<Count> counts) {
      return new Key(
          state.key(),
          state.role(),
          rows(counts, "envelope", state.key()),
          rows(counts, "quarantined_envelope", state.key()),
          rows(counts, "idempotency_record", state.key()),
          rows(counts, "mailbox_webhook", state.key()),
          rows(counts, "queue_body", state.key()),
          state.mayBeRetired());
    }
  }
}
