package io.restante.platform.database;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import java.util.function.Supplier;

/** Gives background work without a transaction the connection that a store needs for its reads. */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class UnlockedReads {
  /** Reads committed rows. */
  public <T> T read(Supplier<T> reader) {
    return reader.get();
  }
}
