package io.restante.engine.encryption;

import java.util.List;

/**
 * A table with encrypted rows. Its column {@code encryption_key} has the key of each row. This
 * column has no index, because an index would make every insert slower.
 */
public interface EncryptedTable {
  String name();

  /** Returns the columns of the primary key: a number, and optionally a number or an identifier. */
  List<String> primaryKey();

  /** Returns false if a node may start without the keys of the rows. */
  default boolean isNeededByEveryNode() {
    return true;
  }

  /**
   * Encrypts a row with the current key. The caller's transaction has locked the row. A row that
   * cannot be decrypted stays as it is.
   *
   * @return the size of the encrypted row, or 0 if it stays
   */
  int encryptAgain(RowKey row);
}
