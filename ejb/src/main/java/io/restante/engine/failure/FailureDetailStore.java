package io.restante.engine.failure;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.encryption.EncryptedTable;
import io.restante.engine.encryption.RowKey;
import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.keys.KeyRing;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Stores the encrypted texts with which consumers explain dead letters. The tables {@code
 * queue_failure} and {@code topic_failure} are clustered by resource and position. A transaction
 * writes them after it has locked the queue or group, and commits them with the dead letter. Reads
 * take no locks.
 */
public abstract class FailureDetailStore implements EncryptedTable {
  @PersistenceContext private EntityManager entities;
  @Inject private KeyRing keys;

  /** The details of the dead letters of queues. */
  @ApplicationScoped
  public static class OfQueues extends FailureDetailStore {
    @Override
    public String name() {
      return "queue_failure";
    }

    @Override
    public List<String> primaryKey() {
      return List.of("queue_id", "position");
    }
  }

  /** The details of the dead letters of groups. */
  @ApplicationScoped
  public static class OfGroups extends FailureDetailStore {
    @Override
    public String name() {
      return "topic_failure";
    }

    @Override
    public List<String> primaryKey() {
      return List.of("group_id", "position");
    }
  }

  private record DetailRow(FailureKey failure, EncryptedBody detail) {}

  /** Returns the details that exist, and that this node can decrypt. */
  public Map<FailureKey, String> find(Collection<FailureKey> failures) {
    Map<FailureKey, String> details = new HashMap<>();
    for (DetailRow row : rows(failures)) {
      if (failures.contains(row.failure())) {
        keys.decrypt(row.detail().bytes(), purpose(row.failure()))
            .ifPresent(text -> details.put(row.failure(), new String(text, UTF_8)));
      }
    }
    return details;
  }

  /** Deletes the details of a resource after a position. */
  public void deleteAfter(long resourceId, long position) {
    new SqlStatement(
            "DELETE FROM %s WHERE %s = ? AND position > ?".formatted(name(), resourceColumn()))
        .execute(entities, resourceId, position);
  }

  public void delete(Collection<FailureKey> failures) {
    if (!failures.isEmpty()) {
      new SqlStatement("DELETE f" + fromKeys()).execute(entities, json(failures));
    }
  }

  /** Stores details. They replace those of earlier failures. */
  public void store(Map<FailureKey, String> details) {
    if (!details.isEmpty()) {
      upsert(
          details.entrySet().stream()
              .map(detail -> encrypt(detail.getKey(), detail.getValue()))
              .toList());
    }
  }

  /** A dead letter is complete without its detail. */
  @Override
  public boolean isNeededByEveryNode() {
    return false;
  }

  @Override
  public int encryptAgain(RowKey key) {
    return rows(List.of(new FailureKey(key.id(), key.sequence(), 0))).stream()
        .mapToInt(
            row ->
                row.detail()
                    .encryptAgain(
                        keys,
                        purpose(row.failure()),
                        again -> upsert(List.of(new DetailRow(row.failure(), again)))))
        .sum();
  }

  private DetailRow encrypt(FailureKey failure, String detail) {
    return new DetailRow(
        failure, EncryptedBody.encrypt(keys, detail.getBytes(UTF_8), purpose(failure)));
  }

  private List<DetailRow> rows(Collection<FailureKey> failures) {
    return failures.isEmpty()
        ? List.of()
        : new SqlStatement(
                "SELECT k.resource_id, f.position, f.failure, f.encryption_key, f.detail"
                    + fromKeys())
            .list(
                entities,
                row ->
                    new DetailRow(
                        new FailureKey(row.number(), row.number(), row.number()),
                        EncryptedBody.of(row)),
                json(failures));
  }

  private void upsert(List<DetailRow> rows) {
    BulkInsert.<DetailRow>into(
            name(),
            List.of(resourceColumn(), "position", "failure", "encryption_key", "detail"),
            (row, parameters) -> {
              parameters.setLong(1, row.failure().resourceId());
              parameters.setLong(2, row.failure().position());
              parameters.setLong(3, row.failure().number());
              parameters.setLong(4, row.detail().encryptionKey());
              parameters.setBytes(5, row.detail().bytes());
            })
        .orUpdate("failure", "encryption_key", "detail")
        .run(entities, rows);
  }

  private String fromKeys() {
    return """
         FROM JSON_TABLE(?, '$[*]' COLUMNS (
          resource_id BIGINT PATH '$[0]', position BIGINT PATH '$[1]')) k
        STRAIGHT_JOIN %s f FORCE INDEX (PRIMARY) ON f.%s = k.resource_id AND f.position = k.position
        """
        .formatted(name(), resourceColumn());
  }

  private String resourceColumn() {
    return primaryKey().get(0);
  }

  private String purpose(FailureKey failure) {
    return "%s %d %d %d"
        .formatted(name(), failure.resourceId(), failure.position(), failure.number());
  }

  private static String json(Collection<FailureKey> failures) {
    return JsonList.of(
        failures,
        (failure, json) ->
            json.writeStartArray()
                .write(failure.resourceId())
                .write(failure.position())
                .writeEnd());
  }
}
