package io.restante.client.session;

import io.restante.client.session.key.StorageKeys;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import javax.crypto.SecretKey;

/** Lets one write to a database or to its keys fail. All other calls pass. */
final class WriteFaults {
  private final AtomicInteger remaining = new AtomicInteger();

  /** Lets the write with this number fail. The next one has the number 1. */
  void failAt(int write) {
    remaining.set(write);
  }

  Connection around(Connection real) {
    return (Connection)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Connection.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("prepareStatement")
                  && !arguments[0].toString().matches("(?s)(SELECT|BEGIN|ROLLBACK).*")
                  && isDue()) {
                throw new SQLException("injected");
              }
              try {
                return method.invoke(real, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  StorageKeys around(StorageKeys real) {
    return new StorageKeys() {
      @Override
      public Optional<SecretKey> find(int number) throws IOException {
        return real.find(number);
      }

      @Override
      public void add(int number, SecretKey key) throws IOException {
        failIfDue();
        real.add(number, key);
      }

      @Override
      public void remove(int number) throws IOException {
        failIfDue();
        real.remove(number);
      }
    };
  }

  private void failIfDue() throws IOException {
    if (isDue()) {
      throw new IOException("injected");
    }
  }

  private boolean isDue() {
    return remaining.decrementAndGet() == 0;
  }
}
