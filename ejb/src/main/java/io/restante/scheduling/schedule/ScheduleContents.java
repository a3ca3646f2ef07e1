package io.restante.scheduling.schedule;

import io.restante.due.SendItem;
import io.restante.engine.body.EncryptedBody;
import io.restante.engine.encryption.EncryptedTable;
import io.restante.engine.encryption.RowKey;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.keys.KeyRing;
import io.restante.scheduling.due.SendItemFormat;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Table {@code schedule_content}: the items of schedules, each encrypted for its schedule. */
@ApplicationScoped
class ScheduleContents implements EncryptedTable {
  private static final SqlStatement READ =
      new SqlStatement(
          "SELECT c.schedule_id, c.encryption_key, c.content"
              + " FROM JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT PATH '$')) k"
              + " STRAIGHT_JOIN schedule_content c FORCE INDEX (PRIMARY) ON c.schedule_id = k.id");
  private static final SqlStatement INSERT =
      new SqlStatement(
          "INSERT INTO schedule_content (encryption_key, content, schedule_id) VALUES (?, ?, ?)");
  private static final SqlStatement UPDATE =
      new SqlStatement(
          "UPDATE schedule_content SET encryption_key = ?, content = ? WHERE schedule_id = ?");

  @PersistenceContext private EntityManager entities;
  @Inject private KeyRing keys;

  /**
   * Returns the contents of schedules. Read them after the schedules, so that they are not older
   * than their revisions.
   */
  Map<Long, EncryptedBody> read(Collection<Long> ids) {
    return READ
        .list(entities, row -> Map.entry(row.number(), EncryptedBody.of(row)), JsonList.ofIds(ids))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** Returns an item, or throws NOT_FOUND if its schedule was deleted since the caller read it. */
  SendItem item(long id) {
    return decrypt(
        id, Optional.ofNullable(read(List.of(id)).get(id)).orElseThrow(NotFoundException::new));
  }

  /** Returns an item, or throws STORAGE_DAMAGED if its content is null or damaged. */
  SendItem decrypt(long id, EncryptedBody content) {
    return Optional.ofNullable(content)
        .flatMap(found -> found.decrypt(keys, purpose(id)))
        .map(SendItemFormat::read)
        .orElseThrow(
            () ->
                new RestanteException(
                    ErrorCode.STORAGE_DAMAGED,
                    "The item of the schedule cannot be decrypted. Replace it by a PUT with send."));
  }

  /** Stores the item of a locked schedule. */
  void store(long id, SendItem item) {
    write(id, EncryptedBody.encrypt(keys, SendItemFormat.write(item), purpose(id)));
  }

  /** An upsert would wait for the schedule's row, which a change of keys has not locked. */
  private void write(long id, EncryptedBody content) {
    if (UPDATE.execute(entities, content.encryptionKey(), content.bytes(), id) == 0) {
      INSERT.execute(entities, content.encryptionKey(), content.bytes(), id);
    }
  }

  @Override
  public String name() {
    return "schedule_content";
  }

  @Override
  public List<String> primaryKey() {
    return List.of("schedule_id");
  }

  @Override
  public int encryptAgain(RowKey row) {
    long id = row.id();
    return read(List.of(id)).get(id).encryptAgain(keys, purpose(id), content -> write(id, content));
  }

  private static String purpose(long id) {
    return "schedule " + id;
  }
}
