package io.restante.engine.encryption;

import io.restante.access.Caller;
import io.restante.access.service.AccessControl;
import io.restante.engine.encryption.KeyState.Role;
import io.restante.engine.idempotency.IdempotencyConfig;
import io.restante.platform.config.ConfigurationException;
import io.restante.platform.keys.KeyRing;
import io.restante.platform.time.ExpiryClock;
import jakarta.ejb.Stateless;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Tracks which encryption keys the tables still need, and checks that this node has them. */
@Stateless
public class EncryptionKeys {
  @Inject @Any private Instance<EncryptedTable> tables;
  @Inject private KeyUseStore uses;
  @Inject private KeyRing keys;
  @Inject private AccessControl access;
  @Inject private IdempotencyConfig answers;
  @Inject private ExpiryClock expiryClock;

  /**
   * Stops the start if rows may have a key that this node does not have. The rows are not damaged:
   * the key file is wrong. So this check runs before anything reads or writes them.
   */
  public void requireAll() {
    Set<String> optional =
        tables.stream()
            .filter(table -> !table.isNeededByEveryNode())
            .map(EncryptedTable::name)
            .collect(Collectors.toSet());
    SortedSet<Long> missing =
        uses.all().stream()
            .filter(use -> !optional.contains(use.tableName()))
            .map(KeyUse::keyId)
            .filter(key -> !keys.encryptionKeys().contains(key))
            .collect(Collectors.toCollection(TreeSet::new));
    if (!missing.isEmpty()) {
      throw new ConfigurationException(
          "restante.keys.file",
          "(a file without the encryption keys " + missing + ")",
          "a file with the keys of all stored rows; restore it from its backup, or see"
              + " \"A key is missing\" in the operations guide");
    }
  }

  /** Records that this node encrypts rows of all tables with its current key. */
  public void confirm() {
    tables.stream()
        .map(EncryptedTable::name)
        .sorted()
        .forEach(table -> uses.confirm(table, keys.primaryEncryptionKey()));
    uses.confirm(KeyUseStore.IDEMPOTENCY_TABLE, keys.primaryEncryptionKey());
  }

  /** Returns the keys before the current one that tables may still need. */
  public List<KeyUse> earlier() {
    if (keys.olderEncryptionKeys().isEmpty()) {
      return List.of();
    }
    uses.removeOfAnswers(expiryClock.deletionTime().minus(answers.retention()));
    return uses.ofKeys(keys.olderEncryptionKeys());
  }

  /** Returns the keys of this node, and missing ones that rows may have. For administrators. */
  public List<KeyState> states(Caller caller) {
    access.requireAdministrator(caller, "encryption.read");
    List<KeyUse> all = uses.all();
    Set<Long> known = new LinkedHashSet<>(keys.encryptionKeys());
    all.forEach(use -> known.add(use.keyId()));
    return known.stream()
        .map(key -> state(key, all.stream().filter(use -> use.keyId() == key).toList()))
        .toList();
  }

  private KeyState state(long key, List<KeyUse> tablesOfKey) {
    Role role = role(key);
    return new KeyState(
        key,
        role,
        tablesOfKey.stream().map(KeyUse::tableName).toList(),
        tablesOfKey.stream().mapToLong(KeyUse::encryptedAgain).sum(),
        role == Role.EARLIER && tablesOfKey.isEmpty());
  }

  private Role role(long key) {
    if (key == keys.primaryEncryptionKey()) {
      return Role.PRIMARY;
    }
    if (!keys.encryptionKeys().contains(key)) {
      return Role.MISSING;
    }
    return keys.olderEncryptionKeys().contains(key) ? Role.EARLIER : Role.LATER;
  }
}
