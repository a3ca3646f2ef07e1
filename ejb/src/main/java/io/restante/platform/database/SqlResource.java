package io.restante.platform.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** Reads a query of the module {@code db}, which a node shares with {@code restantectl}. */
public final class SqlResource {
  private SqlResource() {}

  public static String read(String name) {
    try (InputStream query = SqlResource.class.getResourceAsStream("/db/" + name)) {
      return new String(query.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
