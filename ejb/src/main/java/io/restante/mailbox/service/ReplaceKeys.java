package io.restante.mailbox.service;

import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.mailbox.store.EnvelopeHead;
import io.restante.mailbox.store.Identity;
import io.restante.mailbox.store.ReplaceKey;
import io.restante.mailbox.store.ReplaceKeyStore;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tracks which envelope has each {@link ReplaceKey} in the locked mailboxes of a transaction. If no
 * envelope of the transaction has a key, nothing is read or written.
 */
final class ReplaceKeys {

  private final ReplaceKeyStore store;
  private final Set<ReplaceKey> declared = new HashSet<>();
  private final Map<ReplaceKey, String> messageIds = new HashMap<>();
  private final Set<ReplaceKey> changed = new HashSet<>();

  ReplaceKeys(ReplaceKeyStore store) {
    this.store = store;
  }

  void expect(ReplaceKey key) {
    declared.add(key);
  }

  /** Reads the declared keys. Returns the envelopes that have them. */
  List<Identity> read() {
    messageIds.putAll(store.read(declared));
    return declared.stream().flatMap(key -> holder(key).stream()).toList();
  }

  /** Returns the envelope that has a declared key. */
  Optional<Identity> holder(ReplaceKey key) {
    return Optional.ofNullable(messageIds.get(key))
        .map(messageId -> new Identity(key.mailboxId(), key.sender(), messageId));
  }

  void add(EnvelopeHead envelope) {
    envelope
        .replaceKey()
        .ifPresent(
            key -> {
              messageIds.put(key, envelope.messageId());
              changed.add(key);
            });
  }

  void remove(EnvelopeHead envelope) {
    envelope
        .replaceKey()
        .ifPresent(
            key -> {
              messageIds.remove(key);
              changed.add(key);
            });
  }

  void addToSavepoint(UnitOfWorkSavepoint savepoint) {
    savepoint.keep(messageIds);
    savepoint.keep(changed);
  }

  void write() {
    if (changed.isEmpty()) {
      return;
    }
    store.delete(changed.stream().filter(key -> !messageIds.containsKey(key)).toList());
    store.save(
        changed.stream()
            .filter(messageIds::containsKey)
            .collect(Collectors.toMap(key -> key, messageIds::get)));
    changed.clear();
  }
}
