package io.restante.engine.encryption;

import java.util.List;

/**
 * An encryption key.
 *
 * @param tables the tables whose rows may have the key
 * @param encryptedAgain how many rows of these tables had the key and now have the current one
 * @param mayBeRetired whether the key may be removed from the key file
 */
public record KeyState(
    long key, Role role, List<String> tables, long encryptedAgain, boolean mayBeRetired) {
  /** The use of a key on this node. */
  public enum Role {
    /** Encrypts. */
    PRIMARY,
    /** Decrypts. Its rows are encrypted again with the primary key. */
    EARLIER,
    /** Decrypts. It was added for a later change of the primary key. */
    LATER,
    /** Is not in the key file. */
    MISSING
  }
}
