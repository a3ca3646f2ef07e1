package io.restante.test.client.messaging.shop;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

final class Orders {
  private Orders() {}

  static void insert(Connection connection, String id) throws SQLException {
    try (PreparedStatement insert = connection.prepareStatement("INSERT INTO orders VALUES (?)")) {
      insert.setString(1, id);
      insert.executeUpdate();
    }
  }
}
