package io.restante.client.session.key;

/** The phases of a key rotation, in their order. The last one is followed by {@link #STABLE}. */
public enum RotationPhase {
  /** No rotation is running. All rows have the current key. */
  STABLE,
  /** The number of the new key is reserved. The key may not exist yet. */
  PREPARING,
  /** New rows get the new key. Older rows may still have the old key. */
  MIGRATING,
  /** No row has the old key. It may not be removed yet. */
  RETIRING
}
