package io.restante.client.outbox;

import io.restante.client.database.Database;
import io.restante.client.database.Dialect;
import io.restante.client.database.Migrations;
import io.restante.client.http.Backoff;
import io.restante.client.http.Transport;
import io.restante.client.lifecycle.Started;
import io.restante.client.monitor.Listeners;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** The settings of an outbox. All processes that share its tables need the same ones. */
public final class OutboxBuilder {
  private static final Migrations SCHEMA =
      new Migrations(
          Outbox.class,
          List.of("V1__create_outbox.sql", "V2__add_identity.sql", "V3__add_stored_time.sql"));

  private final Supplier<Database> databases;
  private final Transport transport;
  private final Listeners listeners;
  private final Started started;
  private String application = packageOfCaller();
  private boolean migrate = true;
  private OnRejected onRejected = OnRejected.CONTINUE;
  private Duration leaseDuration = Duration.ofSeconds(30);
  private Duration onceRetention = Duration.ofDays(30);
  private Backoff retries = new Backoff(Duration.ofSeconds(1), Waits.LONGEST);

  /** Applications call {@code client.outbox(…)} instead. */
  public OutboxBuilder(
      Supplier<Database> databases, Transport transport, Listeners listeners, Started started) {
    this.databases = databases;
    this.transport = transport;
    this.listeners = listeners;
    this.started = started;
  }

  /**
   * Names the application, in 1 to 300 characters. The start then fails if the tables belong to an
   * application with another name and another token. Default: the package of the class that has
   * called {@code client.outbox(…)}.
   */
  public OutboxBuilder application(String name) {
    if (name.isEmpty() || name.length() > ApplicationTable.LONGEST_NAME) {
      throw new IllegalArgumentException("application must have 1 to 300 characters.");
    }
    application = name;
    return this;
  }

  /** Sets whether the start creates and upgrades the tables, or only checks them. Default: true. */
  public OutboxBuilder migrate(boolean enabled) {
    migrate = enabled;
    return this;
  }

  /** Sets whether a rejected item blocks its target. Default: {@code CONTINUE}. */
  public OutboxBuilder onRejected(OnRejected effect) {
    onRejected = Objects.requireNonNull(effect);
    return this;
  }

  /**
   * Sets the time after which a crashed sender is replaced, at most 5 minutes. Default: 30 seconds.
   */
  public OutboxBuilder leaseDuration(Duration duration) {
    leaseDuration = requireWait("leaseDuration", duration);
    return this;
  }

  /**
   * Sets the delay of retries, which doubles after each failure. Default: from 1 second to the
   * maximum of 5 minutes.
   */
  public OutboxBuilder retryDelay(Duration first, Duration longest) {
    retries = new Backoff(requireWait("retryDelay", first), requireWait("retryDelay", longest));
    return this;
  }

  /** Sets how long {@link Outbox#once} remembers an id. Default: 30 days. */
  public OutboxBuilder onceRetention(Duration retention) {
    if (retention.toMillis() < 1) {
      throw new IllegalArgumentException("onceRetention must be positive.");
    }
    onceRetention = retention;
    return this;
  }

  /**
   * Prepares the tables and starts the sender. It needs the database, but not the server.
   *
   * @throws IllegalStateException if the tables lack a migration, need a newer client, or belong to
   *     another {@link #application}
   */
  public Outbox start() {
    Database database = databases.get();
    try {
      Dialect dialect = database.autoCommit(sql -> Dialect.of(sql.connection()));
      if (migrate) {
        SCHEMA.migrate(database);
      }
      SCHEMA.check(database);
      new ApplicationTable(database).register(application, transport.tokenHash().orElse(null));
      PendingRows rows = new PendingRows(database, dialect, onRejected);
      Sender sender =
          new Sender(
              new SenderLease(database, dialect, leaseDuration),
              rows,
              new Transfer(rows, transport.withoutRetries(), listeners, retries));
      Outbox outbox =
          new Outbox(
              new Outbox.Parts(
                  database,
                  OutboxIdentity.of(database, dialect),
                  new OnceTable(database, dialect, onceRetention),
                  sender),
              listeners,
              started);
      outbox.start();
      return outbox;
    } catch (RuntimeException failure) {
      database.close();
      throw failure;
    }
  }

  /** All processes of an application run this code, whatever their tokens are. */
  private static String packageOfCaller() {
    String caller =
        StackWalker.getInstance()
            .walk(
                frames ->
                    frames
                        .map(StackWalker.StackFrame::getClassName)
                        .filter(name -> !name.startsWith("io.restante.client."))
                        .findFirst())
            .orElse("application");
    int end = caller.contains(".") ? caller.lastIndexOf('.') : caller.length();
    return caller.substring(0, Math.min(end, ApplicationTable.LONGEST_NAME));
  }

  private static Duration requireWait(String name, Duration wait) {
    if (wait.compareTo(Waits.LONGEST) > 0 || wait.toMillis() < 1) {
      throw new IllegalArgumentException(name + " must be positive and at most 5 minutes.");
    }
    return wait;
  }
}
