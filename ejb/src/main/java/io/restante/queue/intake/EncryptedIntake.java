package io.restante.queue.intake;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.encryption.EncryptedTable;
import io.restante.engine.encryption.RowKey;
import io.restante.queue.store.MessageEncryption;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/**
 * Re-encrypts the bodies in the intake after a key rotation. Rows stay there for long only while
 * their queue is full.
 */
@ApplicationScoped
class EncryptedIntake implements EncryptedTable {
  @Inject private IntakeStore store;
  @Inject private MessageEncryption encryption;

  @Override
  public String name() {
    return "queue_intake";
  }

  /** The other columns of the key only tell rows apart that have the same microsecond. */
  @Override
  public List<String> primaryKey() {
    return List.of("queue_id", "number");
  }

  @Override
  public int encryptAgain(RowKey key) {
    int bytes = 0;
    for (IntakeStore.StoredRow stored : store.withNumber(key.id(), key.sequence())) {
      Optional<EncryptedBody> again =
          encryption.encryptAgain(key.id(), stored.row().messageId(), stored.row().body());
      if (again.isPresent()) {
        store.storeBody(stored, again.get());
        bytes += again.get().bytes().length;
      }
    }
    return bytes;
  }
}
