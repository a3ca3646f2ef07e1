package io.restante.delivery.webhook;

import io.restante.engine.encryption.EncryptedTable;
import io.restante.engine.encryption.RowKey;
import io.restante.platform.keys.KeyRing;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Encrypts the webhooks of mailboxes with the current key. */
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
    return store
        .lock(MailboxWebhook.class, row.id())
        .map(webhook -> webhook.encryptAgain(keys))
        .orElse(0);
  }
}
