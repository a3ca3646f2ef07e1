package io.restante.client.session.store;

import io.restante.client.session.key.StorageKeys;
import java.sql.Connection;
import java.time.InstantSource;

/**
 * The tables of a store. A caller wraps each change that encrypts, or has several statements, in a
 * {@link #transaction}.
 */
public final class SessionStore implements AutoCloseable {
  /** The content of a transaction. It makes no request and begins no other transaction. */
  public interface Work<T, E extends Exception> {
    T run() throws E;
  }

  private final StoreConnection sql;
  private final StoreState state;
  private final RowCipher cipher;
  private final InstantSource clock;

  private SessionStore(Connection connection, StorageKeys keys, InstantSource clock) {
    this.sql = new StoreConnection(connection);
    this.state = new StoreState(sql);
    this.cipher = new RowCipher(keys, state);
    this.clock = clock;
  }

  /**
   * Opens a store on a connection of {@link StoreFile}, which it closes. A new store gets its first
   * key.
   */
  public static SessionStore open(Connection connection, StorageKeys keys, InstantSource clock) {
    SessionStore store = new SessionStore(connection, keys, clock);
    try {
      store.rotation().requireCurrentKey();
      store.received().deliverAllAgain();
      store.change(store.outcomes()::adoptUnrecorded);
      return store;
    } catch (RuntimeException failure) {
      store.close();
      throw failure;
    }
  }

  /** Runs the work under the lock of the store. If it throws, nothing changes. */
  public <T, E extends Exception> T transaction(Work<T, E> work) throws E {
    return sql.transaction(work);
  }

  /** Runs a {@link #transaction} without a result. */
  public void change(Runnable work) {
    transaction(
        () -> {
          work.run();
          return null;
        });
  }

  public StoreState state() {
    return state;
  }

  public Sessions sessions() {
    return new Sessions(sql, cipher);
  }

  public SentMessages sent() {
    return new SentMessages(sql, cipher, clock);
  }

  public ReceivedMessages received() {
    return new ReceivedMessages(sql, cipher, clock);
  }

  public ReceivedEnvelopes envelopes() {
    return new ReceivedEnvelopes(sql);
  }

  public EnvelopeOutcomes outcomes() {
    return new EnvelopeOutcomes(sql, state, clock);
  }

  public FinalizedMessages finalized() {
    return new FinalizedMessages(sql, cipher, clock);
  }

  public KeyRotation rotation() {
    return new KeyRotation(sql, state, cipher);
  }

  @Override
  public void close() {
    sql.close();
  }
}
