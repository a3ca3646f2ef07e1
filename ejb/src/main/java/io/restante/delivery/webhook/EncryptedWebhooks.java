package io.restante.delivery.webhook;

import io.restante.engine.encryption.EncryptedTable;
import io.restante.engine.encryption.RowKey;
import io.restante.platform.keys.KeyRing;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Encrypts registered webhooks with the current key. */
@ApplicationScoped
class EncryptedWebhooks {
  @Inject private WebhookStore store;
  @Inject private KeyRing keys;

  @Produces
  EncryptedTable ofMailboxes() {
    return new Table(WebhookScope.MAILBOX, store, keys);
  }

  @Produces
  EncryptedTable ofDomains() {
    return new Table(WebhookScope.DOMAIN, store, keys);
  }

  private record Table(WebhookScope scope, WebhookStore store, KeyRing keys)
      implements EncryptedTable {
    @Override
    public String name() {
      return scope.table();
    }

    @Override
    public List<String> primaryKey() {
      return List.of(scope.idColumn());
    }

    @Override
    public int encryptAgain(RowKey row) {
      Optional<byte[]> encrypted =
          store
              .lock(scope, row.id())
              .flatMap(webhook -> webhook.target(keys))
              .map(target -> target.encrypt(keys, scope.purpose(row.id())));
      encrypted.ifPresent(target -> store.setTarget(scope, row.id(), target));
      return encrypted.map(target -> target.length).orElse(0);
    }
  }
}
