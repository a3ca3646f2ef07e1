package io.restante.driver;

import java.sql.CallableStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.Statement;
import org.mariadb.jdbc.client.Completion;
import org.mariadb.jdbc.client.impl.StandardClient;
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
 * Keeps statements from running after the server has rolled their transaction back. For this, it
 * shows each answer of the server to a {@link TransactionWatch}.
 *
 * <p>It also waits for the answer to a preparation. Connector/J would send the execution at once,
 * for "the last prepared statement". If the server has refused the preparation, at its limit or
 * after an abort by Galera, it runs an earlier statement with the new parameters.
 */
class TransactionGuardClient extends StandardClient {
  /** Leaves {@code ROW_COUNT()} at -1, as an error or a query does. A ping would set it to 0. */
  private static final String NEUTRAL_PING = "SHOW WARNINGS LIMIT 0";

  /** Null while the constructor of Connector/J logs in. */
  private final TransactionWatch transaction = new TransactionWatch();

  private boolean isGalera;
  private boolean isBusy;

  /** The statement for the next {@link PrepareExecutePacket}, if it is prepared already. */
  private PrepareResultPacket prepared;

  /** The statement of a routine whose last answers may not have been read yet, or null. */
  private Statement streamedRoutine;

  /** An exchange with the server. */
  interface Exchange {
    List<Completion> run() throws SQLException;
  }

  /** A statement that checks its parameters. The server's error for a missing one is arbitrary. */
  interface ParameterCheck {
    void requireParameters() throws SQLException;
  }

  TransactionGuardClient(Configuration host, ClosableLock lock) throws SQLException {
    super(host, host.addresses().get(0), lock, false);
  }

  TransactionWatch transaction() {
    return transaction;
  }

  void runsOnGalera() {
    isGalera = true;
  }

  /** Returns false if the server could lose a bulk statement, and the status would not show it. */
  boolean allowsBulk() {
    return !isGalera || transaction.isKnownOpen();
  }

  /** Asks the server whether the transaction is still open, if the last answer has not said so. */
  void resolveDoubt() throws SQLException {
    resolveDoubt("");
  }

  private void resolveDoubt(String nextSql) throws SQLException {
    try {
      Statement unread = streamedRoutine;
      streamedRoutine = null;
      if (unread != null && transaction.isInDoubt()) {
        unread.fetchRemaining();
      }
      if (transaction.isInDoubt()) {
        boolean isSeen =
            transaction.effectOf(nextSql) == TransactionEffect.ROUTINE
                || SqlText.readsDiagnostics(nextSql);
        ask(isSeen ? new QueryPacket(NEUTRAL_PING) : PingPacket.INSTANCE);
      }
    } catch (SQLException failure) {
      if (!transaction.isLost()) {
        throw failure;
      }
    }
  }

  void readCounters() throws SQLException {
    transaction.counted(
        SessionCounters.Counts.of((ResultSet) ask(new QueryPacket(SessionCounters.QUERY))));
  }

  /** Sends a question of the guard itself. */
  private Completion ask(ClientMessage question) throws SQLException {
    boolean wasBusy = isBusy;
    int warnings = getContext().getWarning();
    isBusy = true;
    try {
      return execute(question, false).get(0);
    } finally {
      isBusy = wasBusy;
      getContext().setWarning(warnings);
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
    if (message instanceof PrepareExecutePacket both) {
      return guarded(List.of(message), () -> afterPreparation(both, statement, exchange));
    }
    return message instanceof PingPacket ? exchange.run() : guarded(List.of(message), exchange);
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
        Arrays.asList(messages),
        () ->
            super.executePipeline(
                messages[0] instanceof PreparePacket ? prepareFirst(messages, statement) : messages,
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
        failed(message, failure.getErrorCode());
      }
      // Connector/J sends a callable statement as text itself, if it sees its own exception.
      if (message instanceof PreparePacket
          && failure.getErrorCode() == PreparationLimit.ERROR
          && !(statement instanceof CallableStatement)) {
        throw new PreparationLimit.ReachedException(failure);
      }
      throw failure;
    }
    if (transaction == null) {
      return answer;
    }
    if (answer instanceof StreamingResult rows && !rows.loaded()) {
      String sql = SqlText.of(message);
      transaction.answeredWithoutStatus(sql);
      streamedRoutine = transaction.effectOf(sql) == TransactionEffect.ROUTINE ? statement : null;
    } else if (!(answer instanceof PrepareResultPacket)) {
      answered(SqlText.of(message));
    } else if (isGalera) {
      // The answer to a preparation cannot report an abort.
      transaction.answeredWithoutStatus("");
    }
    return answer;
  }

  private void failed(ClientMessage message, int number) {
    String sql = SqlText.of(message);
    if (message instanceof PreparePacket) {
      transaction.preparationFailed(sql, number);
    } else {
      transaction.failed(sql.equals(NEUTRAL_PING) ? "" : sql, number);
    }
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

  /** Returns true if the next statement runs with auto-commit. */
  boolean commitsNextStatement() {
    return hasStatus(ServerStatus.AUTOCOMMIT);
  }

  final boolean hasStatus(int flag) {
    return (getContext().getServerStatus() & flag) != 0;
  }

  /** Guards only the outermost exchange, because the others are its steps. */
  private List<Completion> guarded(List<ClientMessage> messages, Exchange exchange)
      throws SQLException {
    if (transaction == null || isBusy) {
      return exchange.run();
    }
    isBusy = true;
    try {
      ClientMessage first = messages.get(0);
      String sql = SqlText.of(first);
      resolveDoubt(sql);
      admit(sql, messages);
      List<Completion> answers = run(first, sql, exchange);
      transaction.requireNoSilentLoss();
      return answers;
    } finally {
      isBusy = false;
    }
  }

  private void admit(String firstSql, List<ClientMessage> messages) throws SQLException {
    boolean autoCommit = commitsNextStatement();
    for (ClientMessage message : messages) {
      String sql = SqlText.of(message);
      // A reset or a change of the schema has no text, and belongs to no transaction.
      if (!sql.isEmpty()
          && (!autoCommit || SqlText.isOfRestante(sql))
          && transaction.needsCounters(sql)) {
        readCounters();
      }
    }
    transaction.admit(firstSql);
    for (int i = 0; i < messages.size(); i++) {
      if (!(messages.get(i) instanceof PreparePacket)) {
        transaction.sends(SqlText.of(messages.get(i)), i > 0, autoCommit);
      }
    }
  }

  /** Returns the answers to both halves, as Connector/J expects them. */
  private List<Completion> afterPreparation(
      PrepareExecutePacket both, Statement statement, Exchange execution) throws SQLException {
    prepared = prepare(new PreparePacket(both.getCommand()), statement);
    try {
      if (statement instanceof ParameterCheck checked) {
        checked.requireParameters();
      }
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
    resolveDoubt();
    transaction.requireNotLost();
    return (PrepareResultPacket) result;
  }
}
