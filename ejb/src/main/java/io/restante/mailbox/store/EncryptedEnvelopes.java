package io.restante.mailbox.store;

import io.restante.engine.encryption.EncryptedTable;
import io.restante.engine.encryption.RowKey;
import io.restante.mailbox.MailboxAddress;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.keys.KeyRing;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;

/**
 * The encrypted tables of envelopes. If the current key changes, their bodies are encrypted again.
 */
@ApplicationScoped
class EncryptedEnvelopes {
  private static final String STORE =
      "UPDATE %s SET body = ?, encryption_key = ? WHERE mailbox_id = ? AND sequence = ?";

  @PersistenceContext private EntityManager entities;
  @Inject private MailboxStore mailboxes;
  @Inject private EnvelopeStore envelopes;
  @Inject private EnvelopeEncryption encryption;

  @Produces
  EncryptedTable pending() {
    return new Table(EnvelopeTable.PENDING);
  }

  @Produces
  EncryptedTable quarantined() {
    return new Table(EnvelopeTable.QUARANTINED);
  }

  private final class Table implements EncryptedTable {
    private final EnvelopeTable table;

    Table(EnvelopeTable table) {
      this.table = table;
    }

    @Override
    public String name() {
      return table.sqlName();
    }

    @Override
    public List<String> primaryKey() {
      return List.of("mailbox_id", "sequence");
    }

    /**
     * Returns false for quarantined envelopes, because they may wait in quarantine for their key.
     */
    @Override
    public boolean isNeededByEveryNode() {
      return table == EnvelopeTable.PENDING;
    }

    @Override
    public int encryptAgain(RowKey row) {
      MailboxAddress mailbox = mailboxes.address(row.id()).orElseThrow();
      return envelopes.read(table, row.id(), row.sequence()).stream()
          .findFirst()
          .flatMap(envelope -> encryption.encryptAgain(mailbox, envelope))
          .map(body -> store(row, body))
          .orElse(0);
    }

    private int store(RowKey row, byte[] body) {
      long key = KeyRing.encryptionKey(body).orElseThrow();
      new SqlStatement(STORE.formatted(table.sqlName()))
          .execute(entities, body, key, row.id(), row.sequence());
      return body.length;
    }
  }
}
