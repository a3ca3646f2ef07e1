package io.restante.client.session;

import io.restante.client.RestanteClient;
import io.restante.client.error.RestanteClientException;
import io.restante.client.http.Backoff;
import io.restante.client.lifecycle.Started;
import io.restante.client.session.key.RotationPhase;
import io.restante.client.session.key.StorageKeys;
import io.restante.client.session.store.SessionStore;
import io.restante.client.session.store.StoreException;
import io.restante.client.session.store.StoreFile;
import io.restante.identifier.Identifiers;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.MailboxSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Exchanges messages that the server cannot read. The application provides the {@link
 * SessionProtocol}. The client provides order, an encrypted store and retries. It is thread-safe.
 *
 * <p>A sent message is stored first, and retried until its recipient has finalized it. A received
 * message is pending until the application commits or discards it. The first decision is final.
 *
 * <p>A peer is named by its principal id. Each peer, and this client, needs a mailbox with this id
 * as its name and with {@code acknowledgements: FINALIZED}. Every method can throw a {@link
 * StoreException}.
 */
public final class SecureMessageClient implements AutoCloseable {
  private static final int ROTATION_BATCH = 256;

  private final SessionStore store;
  private final Sender sender;
  private final ClientThreads threads;
  private final Started started;

  private SecureMessageClient(Builder settings, SessionStore store) {
    Relay relay = new Relay(settings.client.transport(), settings.domain, store.state());
    Parts parts = new Parts(store, settings.protocol, relay, new ListenerCalls(settings.listener));
    this.store = store;
    this.sender =
        new Sender(parts, new Sender.Settings(settings.sendLock, settings.retryIntervals));
    this.threads = new ClientThreads(parts, sender, settings.handler);
    this.started = settings.client.started();
  }

  public static Builder builder(RestanteClient client) {
    return new Builder(Objects.requireNonNull(client));
  }

  /**
   * Stores a message durably, and returns its logical id. A thread of the client encrypts and
   * submits it.
   *
   * @param plaintext at most 4 MiB. Its ciphertext must fit the {@code maxEnvelopeBytes} of the
   *     peer's mailbox
   */
  public UUID send(String peer, byte[] plaintext) {
    if (!Identifiers.isValid(peer)) {
      throw new IllegalArgumentException("peer must be the id of a principal.");
    }
    if (plaintext.length > MailboxSettings.MAX_ENVELOPE_BYTES) {
      throw new IllegalArgumentException("plaintext must have at most 4 MiB.");
    }
    UUID id = UUID.randomUUID();
    store.transaction(() -> store.sent().add(peer, id, plaintext));
    threads.sending().wake(peer);
    return id;
  }

  /**
   * Encrypts and submits the pending messages for a peer again, in order. Returns their number. The
   * first failure ends the call, and the client's thread continues from there.
   *
   * @throws IOException if the protocol cannot prepare a session
   * @throws GeneralSecurityException if the protocol cannot encrypt
   * @throws RestanteClientException if a submit fails
   */
  public int retry(String peer) throws IOException, GeneralSecurityException, InterruptedException {
    Objects.requireNonNull(peer);
    try {
      return sender.retry(peer);
    } finally {
      threads.sending().wakeNow(peer);
    }
  }

  /**
   * Returns sent messages without an {@code ACK}. The parameters are those of {@link
   * #pendingReceived}.
   */
  public PendingPage<SentMessage> pendingSent(Long afterSequence, int limit, String peer) {
    return store
        .transaction(() -> PendingPage.read(store.sent(), afterSequence, limit, peer))
        .map(SentMessage::of);
  }

  /**
   * Deletes a sent message, and so ends its retries. The peer may still receive it. Returns false
   * if the message was not pending.
   */
  public boolean abandon(UUID id) {
    return store.sent().delete(id);
  }

  /**
   * Replaces a session that decrypts nothing any more. The next send or retry prepares a new one,
   * unless a message of the peer is decrypted before. A damaged session is deleted.
   */
  public void reset(String peer) {
    store.transaction(() -> store.sessions().reset(peer));
  }

  /**
   * Returns received messages without a decision. Each page is a transaction of its own.
   *
   * @param afterSequence selects higher sequences; null for the first page
   * @param limit the greatest number of messages, 1 to 100
   * @param sender selects the messages of this principal; null selects all
   * @throws StoreException {@code STORAGE_DAMAGED} if a message of the page cannot be decrypted
   */
  public PendingPage<SecureMessage> pendingReceived(Long afterSequence, int limit, String sender) {
    return store
        .transaction(() -> PendingPage.read(store.received(), afterSequence, limit, sender))
        .map(row -> new SecureMessage(row, threads.finalizer()));
  }

  /** Returns the number of pending messages of a sender, or of all for null. Decrypts nothing. */
  public long pendingReceivedCount(String sender) {
    return store.received().count(sender);
  }

  /**
   * Records that the application has applied a message, deletes its plaintext, and acknowledges it.
   * A repeated call returns the first decision and acknowledges again.
   *
   * @throws StoreException {@code NOT_FOUND} if the message was never received, or was pruned
   */
  public CommitResult commit(String sender, UUID id) {
    return threads.finalizer().commit(sender, id);
  }

  /**
   * Records that the application will never apply a message. All else is as for {@link #commit}.
   * The reason stays in the store, and the sender cannot tell a discard from a commit.
   */
  public DiscardResult discard(String sender, UUID id, DiscardReason reason) {
    return threads.finalizer().discard(sender, id, reason);
  }

  /**
   * Deletes the received messages that cannot be decrypted, and returns their number. They are not
   * acknowledged, so the next retry of their senders brings them again, as new messages.
   */
  public int forgetDamaged() {
    List<String> senders = store.transaction(() -> store.received().deleteDamaged());
    senders.forEach(threads.handling()::wakeNow);
    return senders.size();
  }

  /**
   * Forgets the messages that were committed or discarded at least {@code maxAge} ago, and returns
   * their number. A later copy of such a message is a new message. The outcomes of envelopes of
   * this age are forgotten too, so they stay at the server if a restore brings them back.
   */
  public int prune(Duration maxAge) {
    return store.transaction(
        () -> {
          store.outcomes().prune(maxAge);
          return store.finalized().prune(maxAge);
        });
  }

  /**
   * Begins to replace the key of the store, or continues a running rotation by one step. Call
   * {@link #resumeRotation} until the phase is {@code STABLE}.
   */
  public RotationPhase rotateKeys() {
    return store.rotation().begin(ROTATION_BATCH);
  }

  /**
   * Continues a rotation by one transaction, with at most {@code limit} rows. Returns the phase
   * afterwards.
   *
   * @throws StoreException {@code STORAGE_DAMAGED} if only damaged rows have the old key, which
   *     then stays. Remove them with {@link #forgetDamaged}, {@link #abandon}, {@link #reset} or
   *     {@link #prune}
   */
  public RotationPhase resumeRotation(int limit) {
    return store.rotation().resume(limit);
  }

  /**
   * Interrupts the threads, waits up to 30 seconds for each, and closes the store. The next start
   * continues their work.
   */
  @Override
  public void close() {
    threads.stop();
    store.close();
    started.remove(this);
  }

  /** The settings of a client. Protocol and store are required. */
  public static final class Builder {
    private static final Duration LONGEST_RETRY_INTERVAL = Duration.ofDays(1);

    private final RestanteClient client;
    private SessionProtocol protocol;
    private Supplier<SessionStore> store;
    private SecureMessageHandler handler;
    private SessionListener listener = new SessionListener() {};
    private String domain = Identifiers.MAIN_DOMAIN;
    private Backoff retryIntervals = new Backoff(Duration.ofHours(1), LONGEST_RETRY_INTERVAL);
    private Semaphore sendLock = new Semaphore(1, true);

    private Builder(RestanteClient client) {
      this.client = client;
    }

    public Builder protocol(SessionProtocol protocol) {
      this.protocol = protocol;
      return this;
    }

    /**
     * Sets the SQLite file and its keys. Both are created at the first start. Only one client can
     * open the file.
     */
    public Builder store(Path file, StorageKeys keys) {
      return store(() -> SessionStore.open(StoreFile.connect(file), keys, InstantSource.system()));
    }

    Builder store(Supplier<SessionStore> opener) {
      this.store = opener;
      return this;
    }

    /** Uses a store that ends with the client, for tests. */
    public Builder inMemory() {
      return store(
          () ->
              SessionStore.open(
                  StoreFile.inMemory(), StorageKeys.inMemory(), InstantSource.system()));
    }

    /**
     * Sets the handler. Without one, the application reads {@link
     * SecureMessageClient#pendingReceived}.
     */
    public Builder handler(SecureMessageHandler handler) {
      this.handler = handler;
      return this;
    }

    public Builder listener(SessionListener listener) {
      this.listener = Objects.requireNonNull(listener);
      return this;
    }

    /** Sets the domain of all mailboxes. Default: {@code main}. */
    public Builder domain(String name) {
      this.domain = Identifiers.require("domain", name);
      return this;
    }

    /**
     * Sets the wait before pending messages are sent again. It doubles up to 24 hours while a peer
     * acknowledges nothing. Default: 1 hour.
     */
    public Builder retryInterval(Duration interval) {
      if (interval.toMillis() < 1 || interval.compareTo(LONGEST_RETRY_INTERVAL) > 0) {
        throw new IllegalArgumentException("retryInterval must be 1 millisecond to 24 hours.");
      }
      this.retryIntervals = new Backoff(interval, LONGEST_RETRY_INTERVAL);
      return this;
    }

    /** Lets a test show that sessions split if the lock admits two threads. */
    Builder sendLock(Semaphore lock) {
      this.sendLock = lock;
      return this;
    }

    /**
     * Opens the store and starts the client, which needs no connection yet. It is closed with its
     * {@code RestanteClient}.
     */
    public SecureMessageClient start() {
      SecureMessageClient chat = open();
      try {
        chat.started.add(chat);
        chat.threads.start();
        return chat;
      } catch (RuntimeException failure) {
        chat.close();
        throw failure;
      }
    }

    /** Returns the client before its threads start. */
    SecureMessageClient open() {
      if (protocol == null || store == null) {
        throw new IllegalStateException("Set protocol and store before you start the client.");
      }
      return new SecureMessageClient(this, store.get());
    }
  }
}
