package io.restante.engine.encryption;

import io.restante.engine.encryption.EncryptedRows.EncryptedRow;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;

/**
 * Encrypts rows of an earlier key with the current one, in batches.
 *
 * <p>Order of locks: the {@link KeyUse}, which other nodes then skip; then the rows, except those
 * that another transaction has locked. It locks no resource. A crash undoes one batch, and any node
 * continues there.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class EncryptionTransaction {
  private static final int MAX_BATCH_ROWS = 100;
  private static final int MAX_BATCH_BYTES = 4 << 20;

  /** A page has more rows than a batch, because rows with other keys are only skipped. */
  private static final int PAGE_SIZE = 1_000;

  @Inject private KeyUseStore uses;
  @Inject private EncryptedRows rows;
  @Inject private Clock clock;

  /** Runs the next batch of a pass. Returns true if this node should continue. */
  public boolean next(EncryptedTable table, long keyUse) {
    return uses.claim(keyUse)
        .filter(use -> use.isPassing(clock.instant()))
        .map(use -> next(table, use))
        .orElse(false);
  }

  private boolean next(EncryptedTable table, KeyUse use) {
    List<EncryptedRow> page = rows.page(table, use.position(), PAGE_SIZE);
    int found = 0;
    int bytes = 0;
    for (EncryptedRow row : page) {
      if (row.encryptionKey() != null && row.encryptionKey() == use.keyId()) {
        if (found == MAX_BATCH_ROWS || bytes >= MAX_BATCH_BYTES) {
          return true;
        }
        int size = rows.lock(table, row) ? table.encryptAgain(row.key()) : 0;
        use.addFound(size > 0);
        bytes += size;
        found++;
      }
      use.moveTo(row.key());
    }
    if (page.size() < PAGE_SIZE && use.endPass()) {
      uses.remove(use);
    }
    return page.size() == PAGE_SIZE;
  }
}
