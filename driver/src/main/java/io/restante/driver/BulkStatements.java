package io.restante.driver;

import java.lang.reflect.Proxy;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Optional;
import java.util.regex.Pattern;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.Connection;
import org.mariadb.jdbc.ServerPreparedStatement;
import org.mariadb.jdbc.client.Context;
import org.mariadb.jdbc.client.util.ClosableLock;
import org.mariadb.jdbc.util.NativeSql;
import org.mariadb.jdbc.util.constants.Capabilities;

/**
 * Decides for the statements of one connection whether a batch goes to the server in one message.
 *
 * <p>By default, Connector/J does this for inserts only. Its option {@code useBulkStmts} does it
 * for all statements, and so would change the results of applications. Here only a statement that
 * ends with a comment gets the option. And {@code INSERT … SELECT} is never sent in bulk, because
 * the server would refuse it.
 */
final class BulkStatements {
  private static final String BULK = "/* bulk */";
  private static final Pattern INSERT_SELECT = Pattern.compile("(?is)\\s*INSERT\\b.*\\bSELECT\\b");

  private final Connection connection;
  private final ClosableLock lock;
  private final Context usual;

  /** These differ only in the options, which Connector/J reads when a batch begins. */
  private final Context bulk;

  private final Context singly;
  private Context current;

  BulkStatements(Connection connection, ClosableLock lock, Context usual) {
    this.connection = connection;
    this.lock = lock;
    this.usual = usual;
    this.current = usual;
    this.bulk = withBulk(usual, true);
    this.singly = withBulk(usual, false);
  }

  /** Returns the context that a statement of the connection must see now. */
  Context context() {
    return current;
  }

  /** Prepares a statement, unless the defaults of Connector/J are right for it. */
  Optional<PreparedStatement> prepare(String sql, int generatedKeys, int type, int concurrency)
      throws SQLException {
    boolean marked = sql.endsWith(BULK);
    if (!usual.hasClientCapability(Capabilities.STMT_BULK_OPERATIONS)
        || !(marked || INSERT_SELECT.matcher(sql).lookingAt())) {
      return Optional.empty();
    }
    return Optional.of(
        new ServerPreparedStatement(
            NativeSql.parse(sql, usual),
            connection,
            lock,
            generatedKeys,
            type,
            concurrency,
            usual.getConf().defaultFetchSize()) {
          @Override
          protected BatchTypeState executeInternalPreparedBatch() throws SQLException {
            current = marked ? bulk : singly;
            try {
              return super.executeInternalPreparedBatch();
            } finally {
              current = usual;
            }
          }
        });
  }

  private static Context withBulk(Context usual, boolean on) {
    Configuration options =
        usual.getConf().toBuilder().useBulkStmts(on).useBulkStmtsForInserts(on).build();
    return (Context)
        Proxy.newProxyInstance(
            Context.class.getClassLoader(),
            new Class<?>[] {Context.class},
            (proxy, method, arguments) ->
                method.getName().equals("getConf") ? options : method.invoke(usual, arguments));
  }
}
