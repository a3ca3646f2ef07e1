package io.restante.test.shop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.InsideServer;
import io.restante.test.harness.TestServer;
import jakarta.annotation.Resource;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.StringWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;
import javax.sql.DataSource;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.asset.ByteArrayAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * An application's JDBC on {@code RestanteDS} gives the results of Connector/J with its defaults.
 */
@ExtendWith(ArquillianExtension.class)
@Tag("thorough")
class PlainJdbcIT {
  private static final String EXPECTED = "plain-jdbc.properties";

  @Resource(lookup = "java:jboss/datasources/RestanteDS")
  private DataSource dataSource;

  @Resource private UserTransaction transaction;

  @Deployment
  static WebArchive deployment() throws SQLException, IOException {
    Properties plain = new Properties();
    try (Connection connection = TestServer.openDatabase()) {
      connection.setAutoCommit(false);
      plain.putAll(JdbcProgram.run(connection));
    }
    StringWriter text = new StringWriter();
    plain.store(text, null);
    return InsideServer.archive(PlainJdbcIT.class)
        .addClasses(JdbcProgram.class)
        .addAsResource(new ByteArrayAsset(text.toString().getBytes(UTF_8)), EXPECTED);
  }

  @Test
  void programGetsTheSameResultsAndKeepsItsTransaction() throws Exception {
    Properties plain = new Properties();
    try (InputStream stream = getClass().getClassLoader().getResourceAsStream(EXPECTED)) {
      plain.load(new InputStreamReader(stream, UTF_8));
    }

    transaction.begin();
    Map<String, String> results;
    try (Connection connection = dataSource.getConnection()) {
      results = JdbcProgram.run(connection);
    } finally {
      transaction.commit();
    }

    assertThat(results).hasSizeGreaterThan(35).hasSameSizeAs(plain);
    assertThat(results.entrySet())
        .filteredOn(result -> !result.getValue().equals(plain.get(result.getKey())))
        .map(result -> result + " instead of " + plain.get(result.getKey()))
        .as("the differences, which the guide of session beans lists")
        .containsExactly(
            JdbcProgram.INSERT_SELECT
                + ", keys 2, [1, 2]=[0, 0] instead of error 1295, state HY000");
  }
}
