package io.restante.driver;

import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.mariadb.jdbc.BasePreparedStatement;
import org.mariadb.jdbc.ClientPreparedStatement;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.Connection;
import org.mariadb.jdbc.ServerPreparedStatement;
import org.mariadb.jdbc.client.Completion;
import org.mariadb.jdbc.client.Context;
import org.mariadb.jdbc.client.result.Result;
import org.mariadb.jdbc.client.util.ClosableLock;
import org.mariadb.jdbc.client.util.Parameters;
import org.mariadb.jdbc.export.Prepare;
import org.mariadb.jdbc.message.ClientMessage;
import org.mariadb.jdbc.message.client.QueryWithParametersPacket;
import org.mariadb.jdbc.util.ClientParser;
import org.mariadb.jdbc.util.NativeSql;
import org.mariadb.jdbc.util.constants.Capabilities;
import org.mariadb.jdbc.util.constants.ServerStatus;

/**
 * The prepared statements of one connection. They differ from those of Connector/J in four ways.
 *
 * <p><b>Bulk.</b> By default, Connector/J sends only a batch of inserts in one message. Its option
 * {@code useBulkStmts} does it for all statements, and so would change the results of applications.
 * Here only a statement that ends with a comment gets the option. And {@code INSERT … SELECT} is
 * never sent in bulk, because the server would refuse it. A statement with the comment returns no
 * generated keys. The pool asks for them always, and before MariaDB 11.5 they rule bulk out.
 *
 * <p><b>Schema.</b> The pool keeps a statement by its text, and the server keeps the schema in
 * which it was prepared. So a statement of an application is prepared again in another schema.
 *
 * <p><b>Text.</b> At the {@link PreparationLimit}, a statement is sent as text. Connector/J does
 * this for no batch, and forgets the timeout and the limit of rows. A statement that reads {@code
 * ROW_COUNT()} or the like is always text, because a refused preparation or the ping after one
 * would overwrite its answer.
 *
 * <p><b>Results.</b> Connector/J keeps the rows of a closed result until the statement runs again.
 * The pool keeps each statement open, so an idle node would keep the last page of each. Here {@code
 * clearParameters}, which the pool calls when a statement returns, also drops a closed result.
 */
final class PreparedStatements {
  private static final String BULK = "/* bulk */";

  /** As in Connector/J. More unread answers could fill the buffers of the socket. */
  private static final int PIPELINED_ROWS = 250;

  private static final Pattern INSERT_SELECT = Pattern.compile("(?is)\\s*INSERT\\b.*\\bSELECT\\b");

  private final Connection connection;
  private final ClosableLock lock;
  private final TransactionGuardClient client;
  private final PreparationLimit limit = new PreparationLimit();
  private final Context usual;

  /** These differ only in the options, which Connector/J reads when a batch begins. */
  private final Context bulk;

  private final Context singly;
  private Context current;

  PreparedStatements(Connection connection, ClosableLock lock, TransactionGuardClient client) {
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
    return client.allowsBulk() ? current : singly;
  }

  PreparedStatement prepare(String sql, int generatedKeys, int type, int concurrency)
      throws SQLException {
    int keys = sql.endsWith(BULK) ? Statement.NO_GENERATED_KEYS : generatedKeys;
    return new ServerPrepared(sql, keys, type, concurrency);
  }

  PreparedStatement prepareOnClient(String sql, int generatedKeys, int type, int concurrency)
      throws SQLException {
    return new ClientPrepared(sql, generatedKeys, type, concurrency);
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

  private static Completion unlessClosed(Completion result) {
    return result instanceof Result rows && rows.isClosed() ? null : result;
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

  private final class ServerPrepared extends ServerPreparedStatement
      implements TransactionGuardClient.ParameterCheck {
    private final Context ofBatches;
    private final boolean readsDiagnostics;
    private final PreparedSchema schema = new PreparedSchema();

    ServerPrepared(String text, int generatedKeys, int type, int concurrency) throws SQLException {
      super(
          NativeSql.parse(text, usual),
          connection,
          PreparedStatements.this.lock,
          generatedKeys,
          type,
          concurrency,
          usual.getConf().defaultFetchSize());
      this.ofBatches = ofBatches(text);
      this.readsDiagnostics = SqlText.readsDiagnostics(text);
    }

    @Override
    protected void executeInternal() throws SQLException {
      schema.follow(this, prepareResult);
      InputStream file = localInfileInputStream;
      try {
        if (!isText()) {
          super.executeInternal();
          return;
        }
      } catch (SQLException failure) {
        if (!limit.hasRefused(failure)) {
          throw failure;
        }
      }
      executeText(file);
    }

    @Override
    protected BatchTypeState executeInternalPreparedBatch() throws SQLException {
      schema.follow(this, prepareResult);
      try {
        if (!isText()) {
          return executeBinaryBatch();
        }
      } catch (SQLException failure) {
        if (!limit.hasRefused(failure)) {
          throw failure;
        }
      }
      executeTextBatch();
      return BatchTypeState.Normal;
    }

    @Override
    public void clearParameters() throws SQLException {
      super.clearParameters();
      currResult = unlessClosed(currResult);
    }

    @Override
    public void requireParameters() throws SQLException {
      validParameters();
    }

    private BatchTypeState executeBinaryBatch() throws SQLException {
      current = ofBatches;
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

    private boolean isText() {
      return prepareResult == null && (readsDiagnostics || limit.isReached());
    }

    private void executeText(InputStream file) throws SQLException {
      checkNotClosed();
      lock.lock();
      try {
        results =
            client.execute(
                asText(parse(), parameters, file),
                this,
                fetchSize,
                maxRows,
                resultSetConcurrency,
                resultSetType,
                closeOnCompletion,
                false);
      } catch (SQLException failure) {
        results = null;
        currResult = null;
        throw failure;
      } finally {
        localInfileInputStream = null;
        lock.unlock();
      }
    }

    private void executeTextBatch() throws SQLException {
      ClientParser parts = parse();
      List<Completion> answers = new ArrayList<>();
      // LOAD DATA LOCAL sends its file before the next statement.
      int step = SqlText.verb(sql).equals("LOAD") ? 1 : PIPELINED_ROWS;
      try {
        for (int first = 0; first < batchParameters.size(); first += step) {
          ClientMessage[] rows = new ClientMessage[Math.min(step, batchParameters.size() - first)];
          for (int i = 0; i < rows.length; i++) {
            rows[i] = asText(parts, batchParameters.get(first + i), localInfileInputStream);
          }
          answers.addAll(
              client.executePipeline(
                  rows,
                  this,
                  0,
                  maxRows,
                  resultSetConcurrency,
                  resultSetType,
                  closeOnCompletion,
                  false));
        }
      } catch (SQLException failure) {
        throw exceptionFactory().createBatchUpdate(answers, batchParameters.size(), failure);
      }
      results = answers;
    }

    private ClientParser parse() throws SQLException {
      return ClientParser.parameterParts(
          escapeTimeout(sql), client.hasStatus(ServerStatus.NO_BACKSLASH_ESCAPES));
    }

    private ClientMessage asText(ClientParser parts, Parameters values, InputStream file)
        throws SQLException {
      for (int i = 0; i < parts.getParamCount(); i++) {
        if (!values.containsKey(i)) {
          throw exceptionFactory().create("Parameter " + (i + 1) + " is not set.", "07004");
        }
      }
      return new QueryWithParametersPacket(null, parts, values, file);
    }
  }

  /** The server prepares such a statement too, for a batch in bulk. */
  private final class ClientPrepared extends ClientPreparedStatement {
    private final PreparedSchema schema = new PreparedSchema();

    ClientPrepared(String text, int generatedKeys, int type, int concurrency) throws SQLException {
      super(
          NativeSql.parse(text, usual),
          connection,
          PreparedStatements.this.lock,
          generatedKeys,
          type,
          concurrency,
          usual.getConf().defaultFetchSize());
    }

    @Override
    public void clearParameters() throws SQLException {
      super.clearParameters();
      currResult = unlessClosed(currResult);
    }

    @Override
    protected BatchTypeState executeInternalPreparedBatch() throws SQLException {
      schema.follow(this, prepareResult);
      current = prepareResult == null && limit.isReached() ? singly : usual;
      try {
        return super.executeInternalPreparedBatch();
      } catch (SQLException failure) {
        if (!limit.hasRefused(failure)) {
          throw failure;
        }
        current = singly;
        return super.executeInternalPreparedBatch();
      } finally {
        current = usual;
      }
    }
  }

  /** The schema in which a statement was prepared. */
  private final class PreparedSchema {
    private String name = usual.getDatabase();

    /** Gives up a preparation of another schema. The cache of Connector/J keeps it. */
    void follow(BasePreparedStatement statement, Prepare preparation) throws SQLException {
      if (!Objects.equals(name, usual.getDatabase())
          && !SqlText.isOfRestante(statement.getLastSql())) {
        name = usual.getDatabase();
        if (preparation != null) {
          preparation.decrementUse(client, statement);
          statement.reset();
        }
      }
    }
  }
}
