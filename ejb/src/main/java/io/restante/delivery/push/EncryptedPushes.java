package io.restante.delivery.push;

import io.restante.engine.encryption.EncryptedTable;
import io.restante.engine.encryption.RowKey;
import io.restante.platform.keys.KeyRing;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Encrypts the URLs and secrets of pushes with the current key. */
@ApplicationScoped
class EncryptedPushes implements EncryptedTable {
  @Inject private PushStore store;
  @Inject private KeyRing keys;

  @Override
  public String name() {
    return "push";
  }

  @Override
  public List<String> primaryKey() {
    return List.of("id");
  }

  @Override
  public int encryptAgain(RowKey row) {
    return store.lock(row.id()).map(push -> push.encryptAgain(keys)).orElse(0);
  }
}
