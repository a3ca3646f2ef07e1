package io.restante.mailbox.store;

import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Table {@code envelope_replaceable}: the message id of the envelope that has a {@link ReplaceKey}.
 * A transaction reads and writes these rows after it has locked their mailbox, so a crash leaves
 * them together with their envelopes.
 */
@ApplicationScoped
public class ReplaceKeyStore {

  private static final List<String> COLUMNS =
      List.of("mailbox_id", "sender", "replace_key", "message_id");

  private static final String OF_KEYS =
      """
       FROM JSON_TABLE(?, '$[*]' COLUMNS (mailbox_id BIGINT PATH '$[0]',
          sender VARCHAR(36) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[1]',
          replace_key VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[2]')) k
        STRAIGHT_JOIN envelope_replaceable r FORCE INDEX (PRIMARY)
          ON r.mailbox_id = k.mailbox_id AND r.sender = k.sender AND r.replace_key = k.replace_key
      """;

  private static final SqlStatement READ =
      new SqlStatement("SELECT " + SqlStatement.columns("r", COLUMNS) + OF_KEYS);

  private static final SqlStatement DELETE = new SqlStatement("DELETE r" + OF_KEYS);

  private static final BulkInsert<Map.Entry<ReplaceKey, String>> SAVE =
      BulkInsert.into("envelope_replaceable", COLUMNS, ReplaceKeyStore::bind)
          .orUpdate("message_id");

  @PersistenceContext private EntityManager entities;

  /** Returns the message ids for those keys that an envelope has. */
  public Map<ReplaceKey, String> read(Collection<ReplaceKey> keys) {
    return keys.isEmpty()
        ? Map.of()
        : READ
            .list(entities, ReplaceKeyStore::entry, JsonList.of(keys, ReplaceKey::writeTo))
            .stream()
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  public void save(Map<ReplaceKey, String> messageIds) {
    SAVE.run(entities, List.copyOf(messageIds.entrySet()));
  }

  public void delete(Collection<ReplaceKey> keys) {
    if (!keys.isEmpty()) {
      DELETE.execute(entities, JsonList.of(keys, ReplaceKey::writeTo));
    }
  }

  private static Map.Entry<ReplaceKey, String> entry(ResultRow row) throws SQLException {
    return Map.entry(new ReplaceKey(row.number(), row.text(), row.text()), row.text());
  }

  private static void bind(Map.Entry<ReplaceKey, String> entry, PreparedStatement row)
      throws SQLException {
    ReplaceKey key = entry.getKey();
    SqlStatement.bound(row, key.mailboxId(), key.sender(), key.text(), entry.getValue());
  }
}
