package io.restante.webhook;

import io.restante.encryption.EncryptedTable;
import io.restante.encryption.RowKey;
import io.restante.keys.KeyRing;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Encrypts registered webhooks with the current key. */
@ApplicationScoped
class EncryptedWebhooks implements EncryptedTable {
  @Inject private WebhookStore store;
  @Inject private KeyRing keys;

  @Override
  public String name() {
    return "mailbox_webhook";
  }

  @Override
  public List<String> primaryKey() {
    return List.of("mailbox_id");
  }

  @Override
  public int encryptAgain(RowKey row) {
    return store.lock(row.id()).map(webhook -> webhook.encryptAgain(keys)).orElse(0);
  }
}
