package io.restante.engine.encryption;

import io.restante.platform.database.BoundedSweep;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.job.MaintenanceTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;

/**
 * The periodic tasks of key rotation: they confirm the current key, and encrypt old rows with it.
 */
@ApplicationScoped
class EncryptionTasks {
  @Inject @Any private Instance<EncryptedTable> tables;
  @Inject private EncryptionKeys keys;
  @Inject private EncryptionTransaction transaction;
  @Inject private TransactionRetry retry;

  @Produces
  MaintenanceTask confirmKey() {
    return MaintenanceTask.at("5", "confirm the encryption key", () -> keys.confirm())
        .urgent()
        .alsoInAPause();
  }

  @Produces
  MaintenanceTask encryptAgain() {
    return MaintenanceTask.at("25", "encrypt bodies with the current key", this::encrypt);
  }

  private void encrypt() {
    for (KeyUse use : keys.earlier()) {
      tables.stream()
          .filter(table -> table.name().equals(use.tableName()))
          .forEach(table -> encrypt(table, use.id()));
    }
  }

  private void encrypt(EncryptedTable table, long keyUse) {
    while (retry.call(() -> transaction.next(table, keyUse))) {
      BoundedSweep.pause();
    }
  }
}
