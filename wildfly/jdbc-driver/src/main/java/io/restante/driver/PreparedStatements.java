package io.restante.driver;

import java.lang.reflect.Proxy;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.regex.Pattern;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.Connection;
import org.mariadb.jdbc.ServerPreparedStatement;
import org.mariadb.jdbc.client.Context;
import org.mariadb.jdbc.client.util.ClosableLock;
import org.mariadb.jdbc.util.NativeSql;
import org.mariadb.jdbc.util.constants.Capabilities;

/**
 * The statements that the server prepares for one connection. They differ from those of Connector/J
 * in two ways.
 *
 * <p><b>Bulk.</b> By default, Connector/J sends only a batch of inserts in one message. Its option
 * {@code useBulkStmts} does it for all statements, and so would change the results of applications.
 * Here only a statement that ends with a comment gets the option. And {@code INSERT … SELECT} is
 * never sent in bulk, because the server would refuse it. A statement with the comment returns no
 * generated keys. The pool asks for them always, and before MariaDB 11.5 they rule bulk out.
 *
 * <p><b>Schema.</b> The pool keeps a statement by its text, and the server keeps the schema in
 * which it was prepared. So a statement of an application is prepared again in another schema.
 */
final class PreparedStatements {
  private static final String BULK = "/* bulk */";
  private static final Pattern INSERT_SELECT = Pattern.compile("(?is)\\s*INSERT\\b.*\\bSELECT\\b");

  private final Connection connection;
  private final ClosableLock lock;
  private final GuardedClient client;
  private final Context usual;

  /** These differ only in the options, which Connector/J reads when a batch begins. */
  private final Context bulk;

  private final Context singly;
  private Context current;

  PreparedStatements(Connection connection, ClosableLock lock, GuardedClient client) {
    this.connection = connection;
    this.lock = lock;
    this.client = client;
    this.usual = client.getContext();
    this.current = usual;
    this.bulk = withBulk(usual, true);
    this.singly = withBulk(usual, false);
  }

  /** Returns the context that a statement of the connection must see now. */
  Context context() {
    return current;
  }

  PreparedStatement prepare(String sql, int generatedKeys, int type, int concurrency)
      throws SQLException {
    int keys = sql.endsWith(BULK) ? Statement.NO_GENERATED_KEYS : generatedKeys;
    return new Prepared(sql, keys, type, concurrency);
  }

  private Context ofBatches(String sql) {
    if (!usual.hasClientCapability(Capabilities.STMT_BULK_OPERATIONS)
        || usual.getConf().disablePipeline()) {
      return usual;
    }
    if (sql.endsWith(BULK)) {
      return bulk;
    }
    return INSERT_SELECT.matcher(sql).lookingAt() ? singly : usual;
  }

  /**
   * MariaDB 11.4.5 refuses a bulk insert without an error number, if it was prepared before an
   * {@code ALTER TABLE}.
   */
  private static boolean isOfChangedTable(SQLException failure) {
    return failure.getErrorCode() == 0 && "HY000".equals(failure.getSQLState());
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

  private final class Prepared extends ServerPreparedStatement {
    private final Context ofBatches;
    private final boolean isOfRestante;
    private String schema = usual.getDatabase();

    Prepared(String text, int generatedKeys, int type, int concurrency) throws SQLException {
      super(
          NativeSql.parse(text, usual),
          connection,
          PreparedStatements.this.lock,
          generatedKeys,
          type,
          concurrency,
          usual.getConf().defaultFetchSize());
      this.ofBatches = ofBatches(text);
      this.isOfRestante = text.startsWith(SqlText.OF_RESTANTE);
    }

    @Override
    protected void executeInternal() throws SQLException {
      followSchema();
      super.executeInternal();
    }

    @Override
    protected BatchTypeState executeInternalPreparedBatch() throws SQLException {
      followSchema();
      current = client.allowsBulk() ? ofBatches : singly;
      try {
        return super.executeInternalPreparedBatch();
      } catch (SQLException failure) {
        if (!sql.endsWith(BULK) || !isOfChangedTable(failure)) {
          throw failure;
        }
        // Nothing was stored. Single rows work, and after them the statement works in bulk again.
        current = singly;
        return super.executeInternalPreparedBatch();
      } finally {
        current = usual;
      }
    }

    /** The cache of Connector/J keeps the preparation for each schema. */
    private void followSchema() throws SQLException {
      if (!isOfRestante && !Objects.equals(schema, usual.getDatabase())) {
        schema = usual.getDatabase();
        if (prepareResult != null) {
          prepareResult.decrementUse(client, this);
          prepareResult = null;
        }
      }
    }
  }
}
