package io.restante.inbox.service;

import io.restante.inbox.InboxScope;
import io.restante.inbox.MessageId;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.util.List;

/**
 * Encrypts the errors that earlier builds have stored in {@code inbox.last_error}, in one pass over
 * the table. No such build can start on this schema.
 *
 * <p>A batch locks the row of {@code inbox_conversion}, then each row of {@code inbox} that it
 * changes, both without a wait, and then the row in {@code inbox_failure}. It ends before a row
 * that a handler has claimed. A crash undoes one batch, and any node continues there.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class InboxConversion {
  private static final SqlStatement LOCK_POSITION =
      new SqlStatement(
          "SELECT domain, scope, message_id, NULL FROM inbox_conversion WHERE slot = 1"
              + " FOR UPDATE SKIP LOCKED");
  private static final SqlStatement MOVE_POSITION =
      new SqlStatement(
          "UPDATE inbox_conversion SET domain = ?, scope = ?, message_id = ? WHERE slot = 1");
  private static final SqlStatement END =
      new SqlStatement("DELETE FROM inbox_conversion WHERE slot = 1");

  private static final SqlStatement PAGE =
      SqlStatement.numbered(
          """
          SELECT domain, scope, message_id, last_error FROM inbox FORCE INDEX (PRIMARY)
          WHERE domain > ?1 OR (domain = ?1 AND (scope > ?2 OR (scope = ?2 AND message_id > ?3)))
          ORDER BY domain, scope, message_id LIMIT ?4
          """);

  private static final String OF_MESSAGE = " WHERE domain = ? AND scope = ? AND message_id = ?";
  private static final SqlStatement LOCK_ERROR =
      new SqlStatement(
          "SELECT IFNULL(last_error, '') FROM inbox" + OF_MESSAGE + " FOR UPDATE SKIP LOCKED");
  private static final SqlStatement SET_ERROR =
      new SqlStatement("UPDATE inbox SET last_error = ?" + OF_MESSAGE);

  @PersistenceContext private EntityManager entities;
  @Inject private InboxFailureStore failures;

  private record InboxRow(String domain, String scope, String id, String error) {
    static InboxRow of(ResultRow row) throws SQLException {
      return new InboxRow(row.text(), row.text(), row.text(), row.text());
    }
  }

  /** Runs the next batch. Returns how many rows it has passed. */
  public int next(int limit) {
    InboxRow after = LOCK_POSITION.list(entities, InboxRow::of).stream().findFirst().orElse(null);
    if (after == null) {
      return 0;
    }
    List<InboxRow> page =
        PAGE.list(entities, InboxRow::of, after.domain(), after.scope(), after.id(), limit);
    int done = 0;
    while (done < page.size() && convert(page.get(done))) {
      done++;
    }
    if (done == page.size() && done < limit) {
      END.execute(entities);
    } else if (done > 0) {
      InboxRow last = page.get(done - 1);
      MOVE_POSITION.execute(entities, last.domain(), last.scope(), last.id());
    }
    return done;
  }

  /** Returns false if another transaction has locked or deleted the row. */
  private boolean convert(InboxRow row) {
    if (!hasMessages(row.error())) {
      return true;
    }
    List<String> locked =
        LOCK_ERROR.list(entities, ResultRow::text, row.domain(), row.scope(), row.id());
    if (!locked.isEmpty() && hasMessages(locked.get(0))) {
      FailureText failure = new FailureText(locked.get(0), null);
      SET_ERROR.execute(entities, failure.classes(), row.domain(), row.scope(), row.id());
      InboxScope scope = new InboxScope(row.domain(), row.scope());
      failures.store(new MessageKey(scope, new MessageId(row.id())), failure);
    }
    return !locked.isEmpty();
  }

  private static boolean hasMessages(String error) {
    return error != null && !ErrorText.classesOf(error).equals(error);
  }
}
