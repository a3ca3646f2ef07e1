package io.restante.engine.encryption;

/**
 * The primary key of an encrypted row.
 *
 * @param id the first column, which is the id of the resource
 * @param key the second column as text, or the id again if there is none
 */
public record RowKey(long id, String key) {
  static final RowKey FIRST = new RowKey(0, 0);

  public RowKey(long id, long sequence) {
    this(id, Long.toString(sequence));
  }

  /** Returns the second column, which must be a number. */
  public long sequence() {
    return Long.parseLong(key);
  }
}
