package io.restante.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class RunFileIT {

  @TempDir Path directory;

  @Test
  void fileHasTheDatabaseAndSummaryHasNoPassword() throws Exception {
    WildFlyHome home = WildFlyHome.of(Distribution.current());
    try (EmbeddedMariaDb database =
            EmbeddedMariaDb.in(directory.resolve("db")).bufferPool("32M").start();
        WildFlyServer server = WildFlyServer.in(home, directory.resolve("node")).build().start()) {
      RunFile file = new RunFile(directory.resolve("run.json"), server, database, "rst_token");

      file.write();

      String facts = Files.readString(directory.resolve("run.json"));
      String url = text(facts, "databaseUrl");
      String password = text(facts, "databasePassword");
      assertThat(url).isEqualTo("jdbc:mariadb://127.0.0.1:" + database.port() + "/restante");
      try (Connection connection =
          DriverManager.getConnection(url, text(facts, "databaseUser"), password)) {
        assertThat(connection.isValid(5)).isTrue();
      }
      assertThat(text(facts, "operatorUrl")).endsWith("/restante/operator/");
      assertThat(file.summary(true, Distribution.current()))
          .contains(text(facts, "operatorUrl") + "#/shop");
      assertThat(file.summary(false, Distribution.current()))
          .doesNotContain(password, text(facts, "consolePassword"));
      server.kill();
    }
  }

  private static String text(String facts, String field) {
    Matcher value = Pattern.compile("\"" + field + "\": \"(.*)\"").matcher(facts);
    assertThat(value.find()).as(field).isTrue();
    return value.group(1);
  }
}
