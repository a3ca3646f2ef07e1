package io.restante.driver;

import java.sql.SQLException;
import java.util.List;
import org.mariadb.jdbc.BasePreparedStatement;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.Statement;
import org.mariadb.jdbc.client.Completion;
import org.mariadb.jdbc.client.impl.StandardClient;
import org.mariadb.jdbc.client.util.ClosableLock;
import org.mariadb.jdbc.message.ClientMessage;
import org.mariadb.jdbc.message.client.PreparePacket;

/**
 * Keeps a prepared statement usable after its first batch has failed. Connector/J 3.5 then gives up
 * the statement on the server, but lets the object keep its id. Once the cache has closed this id,
 * each use of the object fails with the error 1243, and the pool keeps such objects for good.
 */
class BatchClient extends StandardClient {
  BatchClient(Configuration host, ClosableLock lock) throws SQLException {
    super(host, host.addresses().get(0), lock, false);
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
    try {
      return super.executePipeline(
          messages, statement, fetchSize, maxRows, concurrency, type, closeOnCompletion, canRedo);
    } catch (SQLException failure) {
      if (messages[0] instanceof PreparePacket && statement instanceof BasePreparedStatement used) {
        used.reset();
      }
      throw failure;
    }
  }
}
