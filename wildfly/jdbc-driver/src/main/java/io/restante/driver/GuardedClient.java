package io.restante.driver;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.Statement;
import org.mariadb.jdbc.client.Completion;
import org.mariadb.jdbc.client.result.StreamingResult;
import org.mariadb.jdbc.client.util.ClosableLock;
import org.mariadb.jdbc.message.ClientMessage;
import org.mariadb.jdbc.message.client.PingPacket;
import org.mariadb.jdbc.message.client.PrepareExecutePacket;
import org.mariadb.jdbc.message.client.PreparePacket;
import org.mariadb.jdbc.message.client.QueryPacket;
import org.mariadb.jdbc.message.client.RedoableWithPrepareClientMessage;
import org.mariadb.jdbc.message.server.PrepareResultPacket;
import org.mariadb.jdbc.util.constants.ServerStatus;

/**
 * Shows each answer of the server to a {@link TransactionWatch}, and sends no statement after the
 * loss of a transaction.
 *
 * <p>On Galera, it also waits for the answer to a preparation. Connector/J would send the execution
 * at once, for "the last prepared statement". If Galera has refused the preparation because of an
 * abort, the server runs an earlier statement with the new parameters. And the answer to a
 * successful preparation cannot report an abort at all.
 */
class GuardedClient extends BatchClient {
  private static final String ENDS =
      "SET STATEMENT sql_select_limit = 2 FOR"
          + " SHOW SESSION STATUS WHERE Variable_name IN ('Com_commit', 'Com_rollback')";

  /** Null while the constructor of Connector/J logs in. */
  private final TransactionWatch transaction = new TransactionWatch();

  private boolean isGalera;
  private boolean isBusy;

  /** The statement for the next {@link PrepareExecutePacket}, if it is prepared already. */
  private PrepareResultPacket prepared;

  /** An exchange with the server. */
  interface Exchange {
    List<Completion> run() throws SQLException;
  }

  GuardedClient(Configuration host, ClosableLock lock) throws SQLException {
    super(host, lock);
  }

  TransactionWatch transaction() {
    return transaction;
  }

  void runsOnGalera() {
    isGalera = true;
  }

  /** Returns false if the server could lose a bulk statement, and the status would not show it. */
  boolean allowsBulk() {
    return !isGalera || transaction.isOpen();
  }

  /** Asks the server whether the transaction is still open, if the last answer has not said so. */
  void resolveDoubt() throws SQLException {
    ping();
    TransactionWatch.Ends before = transaction.takeRoutine();
    if (before != null) {
      transaction.routineHasEnded(before, countEnds());
    }
  }

  private TransactionWatch.Ends countEnds() throws SQLException {
    ResultSet rows = (ResultSet) execute(new QueryPacket(ENDS), false).get(0);
    Map<String, Long> counts = new HashMap<>();
    while (rows.next()) {
      counts.put(rows.getString(1), rows.getLong(2));
    }
    return new TransactionWatch.Ends(counts.get("Com_commit"), counts.get("Com_rollback"));
  }

  private void ping() throws SQLException {
    if (transaction.isInDoubt()) {
      try {
        execute(PingPacket.INSTANCE, false);
      } catch (SQLException failure) {
        if (!transaction.isLost()) {
          throw failure;
        }
      }
    }
  }

  @Override
  public List<Completion> execute(
      ClientMessage message,
      Statement statement,
      int fetchSize,
      long maxRows,
      int concurrency,
      int type,
      boolean closeOnCompletion,
      boolean canRedo)
      throws SQLException {
    Exchange exchange =
        () ->
            super.execute(
                message,
                statement,
                fetchSize,
                maxRows,
                concurrency,
                type,
                closeOnCompletion,
                canRedo);
    if (isGalera && message instanceof PrepareExecutePacket both) {
      return guarded(message, () -> afterPreparation(both, statement, exchange));
    }
    return message instanceof PingPacket ? exchange.run() : guarded(message, exchange);
  }

  @Override
  public List<Completion> executePipeline(
      ClientMessage[] messages,
      Statement statement,
      int fetchSize,
      long maxRows,
      int concurrency,
      int type,
      boolean closeOnCompletion,
      boolean canRedo)
      throws SQLException {
    return guarded(
        messages[0],
        () ->
            super.executePipeline(
                isGalera && messages[0] instanceof PreparePacket
                    ? prepareFirst(messages, statement)
                    : messages,
                statement,
                fetchSize,
                maxRows,
                concurrency,
                type,
                closeOnCompletion,
                canRedo));
  }

  @Override
  public int sendQuery(ClientMessage message) throws SQLException {
    return super.sendQuery(
        prepared != null && message instanceof PrepareExecutePacket both
            ? (writer, context) -> both.encode(writer, context, prepared)
            : message);
  }

  @Override
  public Completion readPacket(
      Statement statement,
      ClientMessage message,
      int fetchSize,
      long maxRows,
      int concurrency,
      int type,
      boolean closeOnCompletion)
      throws SQLException {
    Completion answer;
    try {
      answer =
          super.readPacket(
              statement, message, fetchSize, maxRows, concurrency, type, closeOnCompletion);
    } catch (SQLException failure) {
      if (transaction != null) {
        transaction.failed(SqlText.of(message), failure.getErrorCode());
      }
      throw failure;
    }
    if (transaction == null) {
      return answer;
    }
    if (answer instanceof StreamingResult rows && !rows.loaded()) {
      transaction.answeredWithoutStatus();
    } else if (!(answer instanceof PrepareResultPacket)) {
      answered(SqlText.of(message));
    } else if (isGalera) {
      transaction.answeredWithoutStatus();
    }
    return answer;
  }

  /** Notes an answer that has a status. */
  void answered(String sql) {
    transaction.answered(
        sql, hasStatus(ServerStatus.IN_TRANSACTION) && !hasStatus(ServerStatus.AUTOCOMMIT));
  }

  /** Runs the exchange of a statement that the watch has admitted. */
  List<Completion> run(ClientMessage first, String sql, Exchange exchange) throws SQLException {
    return exchange.run();
  }

  final boolean hasStatus(int flag) {
    return (getContext().getServerStatus() & flag) != 0;
  }

  /** Guards only the outermost exchange, because the others are its steps. */
  private List<Completion> guarded(ClientMessage first, Exchange exchange) throws SQLException {
    if (transaction == null || isBusy) {
      return exchange.run();
    }
    isBusy = true;
    try {
      String sql = SqlText.of(first);
      resolveDoubt();
      transaction.admit(sql);
      if (transaction.needsCounters(sql)) {
        transaction.routineBegins(countEnds());
      }
      List<Completion> answers = run(first, sql, exchange);
      transaction.requireNoSilentLoss();
      return answers;
    } finally {
      isBusy = false;
    }
  }

  /** Returns the answers to both halves, as Connector/J expects them. */
  private List<Completion> afterPreparation(
      PrepareExecutePacket both, Statement statement, Exchange execution) throws SQLException {
    prepared = prepare(new PreparePacket(both.getCommand()), statement);
    try {
      both.setPrepareResult(prepared);
      List<Completion> answers = new ArrayList<>(List.of(prepared));
      answers.addAll(execution.run());
      return answers;
    } finally {
      prepared = null;
    }
  }

  /** Runs the first message of a batch, and returns the others. */
  private ClientMessage[] prepareFirst(ClientMessage[] messages, Statement statement)
      throws SQLException {
    PrepareResultPacket result = prepare(messages[0], statement);
    ClientMessage[] executions = Arrays.copyOfRange(messages, 1, messages.length);
    for (ClientMessage execution : executions) {
      ((RedoableWithPrepareClientMessage) execution).setPrepareResult(result);
    }
    return executions;
  }

  private PrepareResultPacket prepare(ClientMessage preparation, Statement statement)
      throws SQLException {
    Completion result = execute(preparation, statement, false).get(0);
    ping();
    transaction.requireNotLost();
    return (PrepareResultPacket) result;
  }
}
