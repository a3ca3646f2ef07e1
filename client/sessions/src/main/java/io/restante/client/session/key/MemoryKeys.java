package io.restante.client.session.key;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.SecretKey;

final class MemoryKeys implements StorageKeys {
  private final Map<Integer, SecretKey> keys = new ConcurrentHashMap<>();

  @Override
  public Optional<SecretKey> find(int number) {
    return Optional.ofNullable(keys.get(number));
  }

  @Override
  public void add(int number, SecretKey key) {
    keys.put(number, key);
  }

  @Override
  public void remove(int number) {
    keys.remove(number);
  }
}
