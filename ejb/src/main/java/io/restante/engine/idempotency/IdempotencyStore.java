package io.restante.engine.idempotency;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.DatabaseErrors;
import io.restante.platform.database.OldestEntryFinder;
import io.restante.platform.database.TimeIndex;
import io.restante.platform.database.entity.EntityRows;
import io.restante.platform.keys.KeyRing;
import io.restante.platform.time.ExpiryClock;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PersistenceException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Table {@code idempotency_record}: the stored answers, by the hash of the Idempotency-Key.
 *
 * <p>The last statements of a write's transaction insert its answer, in the order of the hashes. If
 * two requests with the same new key run at the same time, the later insert waits for the earlier
 * transaction, and then fails with a duplicate key. Its transaction is repeated, and finds the
 * answer.
 */
@ApplicationScoped
public class IdempotencyStore {
  private static final EntityRows<IdempotencyRecord> RECORDS =
      new EntityRows<>(IdempotencyRecord.class);
  static final TimeIndex BY_EXPIRY =
      TimeIndex.of("idempotency_record", "idempotency_record_expires_at", "expires_at");

  @PersistenceContext private EntityManager entities;
  @Inject private OldestEntryFinder oldestEntries;
  @Inject private IdempotencyConfig config;
  @Inject private KeyRing keys;
  @Inject private ExpiryClock expiryClock;

  /**
   * Reads the stored answers of these keys, without a lock. Expired answers are ignored, and
   * deleted by {@link KeptAnswers#store}.
   */
  public KeptAnswers find(Collection<IdempotencyKey> wanted) {
    Map<ByteBuffer, IdempotencyRecord> found = new HashMap<>();
    List<byte[]> expired = new ArrayList<>();
    if (!wanted.isEmpty()) {
      Instant now = expiryClock.deletionTime();
      for (IdempotencyRecord kept : select(wanted)) {
        // A new answer may get the key of an expired one.
        entities.detach(kept);
        if (kept.isExpired(now)) {
          expired.add(kept.keyHash());
        } else {
          found.put(ByteBuffer.wrap(kept.keyHash()), kept);
        }
      }
    }
    return new KeptAnswers(found, expired);
  }

  int prune(int limit) {
    return oldestEntries.delete(BY_EXPIRY, expiryClock.deletionTime(), limit);
  }

  private List<IdempotencyRecord> select(Collection<IdempotencyKey> wanted) {
    return entities
        .createQuery(
            "select r from IdempotencyRecord r where r.keyHash in :hashes", IdempotencyRecord.class)
        .setParameter("hashes", wanted.stream().flatMap(key -> key.hashes().stream()).toList())
        .getResultList();
  }

  private void delete(List<byte[]> expired) {
    if (!expired.isEmpty()) {
      entities
          .createQuery(
              "delete from IdempotencyRecord r where r.keyHash in :hashes and r.expiresAt <= :now")
          .setParameter("hashes", expired)
          .setParameter("now", expiryClock.deletionTime())
          .executeUpdate();
    }
  }

  /** The stored answers of a set of keys, and the answers that the current transaction adds. */
  public final class KeptAnswers {
    private final Map<ByteBuffer, IdempotencyRecord> records;
    private final List<byte[]> expired;
    private final List<IdempotencyRecord> added = new ArrayList<>();

    private KeptAnswers(Map<ByteBuffer, IdempotencyRecord> records, List<byte[]> expired) {
      this.records = records;
      this.expired = expired;
    }

    /**
     * Returns the stored answer of a key, if there is one.
     *
     * @throws RestanteException IDEMPOTENCY_KEY_REUSED if the key was used for another request;
     *     UNAVAILABLE if this node does not have the encryption key of the answer; STORAGE_DAMAGED
     *     if the answer cannot be decrypted
     */
    public Optional<StoredAnswer> replay(IdempotencyKey key) {
      Optional<IdempotencyRecord> found =
          key.hashes().stream()
              .map(hash -> records.get(ByteBuffer.wrap(hash)))
              .filter(Objects::nonNull)
              .findFirst();
      if (found.isEmpty()) {
        return Optional.empty();
      }
      IdempotencyRecord kept = found.get();
      if (!key.isOf(kept.fingerprint())) {
        throw new RestanteException(
            ErrorCode.IDEMPOTENCY_KEY_REUSED,
            "This Idempotency-Key was used for another request. Nothing was changed. Use another"
                + " key.");
      }
      return Optional.of(kept.isEncrypted() ? decrypt(kept) : kept.answer());
    }

    /**
     * Returns the stored answer of an earlier run. If there is none, makes the decision, and stores
     * its answer if a retry must get it again.
     *
     * @param replay empty if the caller sent no Idempotency-Key
     * @throws RestanteException the errors of {@link #replay}, and those of the decision
     */
    public <T> WriteAnswer<T> answer(
        Optional<ReplayOptions<T>> replay, Supplier<T> decision, Predicate<T> isDecided) {
      if (replay.isEmpty()) {
        return WriteAnswer.fresh(decision.get(), null);
      }
      ReplayOptions<T> how = replay.get();
      Optional<StoredAnswer> earlier = replay(how.key());
      if (earlier.isPresent()) {
        return WriteAnswer.replayed(earlier.get());
      }
      T outcome = decision.get();
      StoredAnswer rendered = how.renderer().render(outcome);
      if (isDecided.test(outcome)) {
        add(how.key(), rendered, how.encrypted(), how.resource());
      }
      return WriteAnswer.fresh(outcome, rendered);
    }

    /**
     * Adds an answer, which {@link #store} inserts.
     *
     * @param encrypted whether the answer contains a secret, and so must be encrypted
     */
    public void add(IdempotencyKey key, StoredAnswer answer, boolean encrypted, String resource) {
      Instant now = expiryClock.laterTime();
      Instant end = now.plus(config.retention());
      for (byte[] hash : key.hashes()) {
        StoredAnswer stored = encrypted ? encrypt(hash, answer) : answer;
        IdempotencyRecord kept =
            new IdempotencyRecord(hash, key, stored, encrypted, resource, now, end);
        added.add(kept);
        records.put(ByteBuffer.wrap(hash), kept);
      }
    }

    /**
     * Inserts the added answers. These must be the last statements of the transaction.
     *
     * @throws RestanteException IDEMPOTENCY_IN_PROGRESS if another request with one of the keys
     *     runs for longer than the database waits for a lock
     */
    public void store() {
      if (added.isEmpty()) {
        return;
      }
      try {
        entities.flush();
        delete(expired);
        added.sort(Comparator.comparing(kept -> ByteBuffer.wrap(kept.keyHash())));
        RECORDS.persist(entities, added);
      } catch (PersistenceException failure) {
        if (DatabaseErrors.isLockWaitTimeout(failure)) {
          throw new RestanteException(
              ErrorCode.IDEMPOTENCY_IN_PROGRESS,
              "The first request with this Idempotency-Key is still running. Try again to get its"
                  + " answer.",
              Duration.ofSeconds(1));
        }
        throw failure;
      }
    }
  }

  private StoredAnswer encrypt(byte[] hash, StoredAnswer answer) {
    return answer.body() == null
        ? answer
        : new StoredAnswer(answer.status(), keys.encrypt(answer.body(), purpose(hash)));
  }

  private StoredAnswer decrypt(IdempotencyRecord kept) {
    StoredAnswer answer = kept.answer();
    return answer.body() == null
        ? answer
        : new StoredAnswer(
            answer.status(),
            decrypt(answer.body(), kept.encryptionKey(), purpose(kept.keyHash()))
                .orElseThrow(
                    () ->
                        new RestanteException(
                            ErrorCode.STORAGE_DAMAGED,
                            "The first request with this Idempotency-Key was answered, but its"
                                + " stored answer cannot be decrypted. Ask an administrator.")));
  }

  /**
   * @param namedKey null in records of earlier versions, which did not store the id of the key
   */
  private Optional<byte[]> decrypt(byte[] encrypted, Long namedKey, String purpose) {
    return namedKey == null
        ? keys.decrypt(encrypted, purpose)
        : keys.decrypt(encrypted, namedKey, purpose);
  }

  private static String purpose(byte[] hash) {
    return "answer " + HexFormat.of().formatHex(hash);
  }
}
