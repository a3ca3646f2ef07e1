package io.restante.test.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.jms.Application;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The errors that release 7 has stored unencrypted. */
@Tag("slow")
class InboxConversionIT {
  private static final String CLASSES = "java.io.IOException";
  private static final String TEXT = CLASSES + ": card 4111";
  private static final int RECORDS = 600;

  private final TestDomain fixture = TestDomain.newDomain();
  private final InboxRows rows = new InboxRows(fixture.domain(), "orders");
  private final RestClient reader =
      fixture
          .principal(
              fixture.grant("inbox:operate", "inbox/*"), fixture.grant("protected:read", "inbox/*"))
          .client();

  @BeforeEach
  void storeAsRelease7() {
    Application.patiently().until(() -> runAndCount("SELECT COUNT(*) FROM inbox_conversion") == 0);
    Rows.change(
        "INSERT INTO inbox (domain, scope, message_id, message_type, message_version,"
            + " conversation_id, received_at, updated_at, dead_at, attempts, last_error)"
            + " SELECT ?, 'orders', 1000 + seq, 't', 1, 'c', NOW(), NOW(), NOW(), 1, ?"
            + " FROM seq_1_to_"
            + RECORDS,
        fixture.domain(),
        TEXT);
  }

  @AfterEach
  void deleteRecords() {
    Rows.change("DELETE FROM inbox WHERE domain = ?", fixture.domain());
  }

  @Test
  void passWaitsForALockedRowAndEncryptsAllErrors() throws SQLException {
    requireOnlyTheReaderSeesTheText();
    try (Connection handler = TestServer.openDatabase()) {
      handler.setAutoCommit(false);
      rows.retry(handler, "1551");

      beginPass();
      runUntilClearTextsAre(50);
    }
    runUntilClearTextsAre(0);

    assertThat(Rows.count("SELECT COUNT(*) FROM inbox_failure WHERE domain = ?", fixture.domain()))
        .isEqualTo(RECORDS);
    Application.patiently().until(() -> runAndCount("SELECT COUNT(*) FROM inbox_conversion") == 0);
    requireOnlyTheReaderSeesTheText();

    reader.post(rows.path() + "/dead/purge", Map.of("ids", List.of("1001"))).expect(200);
    assertThat(Rows.count("SELECT COUNT(*) FROM inbox_failure WHERE domain = ?", fixture.domain()))
        .isEqualTo(RECORDS - 1);

    Rows.change(
        "UPDATE inbox SET last_error = 'Later: failure' WHERE domain = ?", fixture.domain());
    assertThat(reader.get(rows.path() + "/messages/1002").text("lastError"))
        .isEqualTo("Later: failure");
  }

  private void requireOnlyTheReaderSeesTheText() {
    String list = rows.path() + "/dead?limit=1000";
    assertThat(reader.get(list).expect(200).json().findValuesAsText("lastError"))
        .hasSize(RECORDS)
        .containsOnly(TEXT);
    assertThat(fixture.admin().get(list).expect(200).json().findValuesAsText("lastError"))
        .containsOnly(CLASSES);
  }

  private static void beginPass() {
    Rows.change("REPLACE INTO inbox_conversion VALUES (1, '', '', '')");
  }

  private void runUntilClearTextsAre(long expected) {
    String clear = "SELECT COUNT(*) FROM inbox WHERE domain = ? AND last_error = ?";
    Application.patiently().until(() -> runAndCount(clear, fixture.domain(), TEXT) == expected);
  }

  private static long runAndCount(String query, Object... parameters) {
    Timers.trigger("encrypt old errors of the inbox");
    return Rows.count(query, parameters);
  }
}
