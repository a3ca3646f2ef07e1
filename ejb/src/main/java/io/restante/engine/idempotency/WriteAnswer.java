package io.restante.engine.idempotency;

/**
 * The answer to a write: its new outcome, or the stored answer of an earlier run.
 *
 * @param outcome the new outcome; null if the answer is replayed
 * @param stored the answer as it is sent; null if the caller renders the outcome itself
 * @param replayed whether this is the stored answer of an earlier run
 */
public record WriteAnswer<T>(T outcome, StoredAnswer stored, boolean replayed) {
  public static <T> WriteAnswer<T> fresh(T outcome, StoredAnswer stored) {
    return new WriteAnswer<>(outcome, stored, false);
  }

  public static <T> WriteAnswer<T> replayed(StoredAnswer stored) {
    return new WriteAnswer<>(null, stored, true);
  }

  /** Converts an outcome to the answer that is sent. */
  public interface Renderer<T> {
    StoredAnswer render(T outcome);
  }
}
