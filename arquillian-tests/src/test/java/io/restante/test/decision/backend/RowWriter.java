package io.restante.test.decision.backend;

import jakarta.annotation.Resource;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Stores a row for each delivery. It has no deduplication, so a second effect would show. */
public abstract class RowWriter {
  @Resource(lookup = "java:jboss/datasources/Shop")
  private DataSource shop;

  protected abstract String row(Message message) throws JMSException;

  public void onMessage(Message message) {
    try (Connection connection = shop.getConnection();
        PreparedStatement insert =
            connection.prepareStatement("INSERT INTO entry (text) VALUES (?)")) {
      insert.setString(1, row(message));
      insert.executeUpdate();
    } catch (JMSException | SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
