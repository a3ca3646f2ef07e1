package io.restante.test.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.restante.test.access.ApiDocument;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the OpenAPI document with that of each release. */
class ReleasedApiIT {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String MAILBOX =
      "/paths/~1restante~1v1~1domains~1{domain}~1mailboxes~1{mailbox}";
  private static final String SCHEMAS = "/components/schemas/";

  static List<Baseline> baselines() throws IOException {
    return Baseline.all();
  }

  @ParameterizedTest
  @MethodSource("baselines")
  void documentOffersAllThatTheReleaseOfferedAndRequiresNoMore(Baseline baseline)
      throws IOException {
    List<String> rules = Files.readAllLines(Baseline.ROOT.resolve("documented-rules.txt"));

    assertThat(ApiFacts.breaks(document(baseline), ApiDocument.read()))
        .filteredOn(found -> !rules.contains(found))
        .containsExactlyInAnyOrderElementsOf(baseline.exceptions("api"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        MAILBOX + " | delete | | gone: DELETE .*/mailboxes/\\{mailbox}",
        MAILBOX + "/delete | parameters | [] | gone: DELETE .* query force",
        MAILBOX + "/put/responses | 201 | | gone: PUT .* 201",
        MAILBOX
            + "/put/responses/403 | description | \"`NOT_FOUND`\" | gone: PUT .* 403 error FORBIDDEN",
        SCHEMAS + "MailboxView/properties | pendingCount | | gone: GET .*\\.pendingCount",
        SCHEMAS
            + "MailboxView/properties/pendingCount | type | \"string\" | gone: .*\\.pendingCount is integer int64",
        SCHEMAS + "Retention | enum | [\"TIMED\"] | gone: .*\\.retention = UNTIL_FINALIZED",
        SCHEMAS + "MailboxRequest | required | [\"owner\"] | new: PUT .*\\.owner is required",
        SCHEMAS + "MailboxRequest/properties/maxPendingCount | maximum | 9 | new: .* has maximum 9"
      })
  @Tag("thorough")
  void plantedBreakIsFound(String pointer, String field, String value, String expected)
      throws IOException {
    JsonNode changed = document(Baseline.FORMAT_2);
    ObjectNode parent = (ObjectNode) changed.at(pointer);
    if (value == null) {
      parent.remove(field);
    } else {
      parent.set(field, JSON.readTree(value));
    }

    assertThat(ApiFacts.breaks(document(Baseline.FORMAT_2), changed))
        .anyMatch(found -> found.matches(expected));
  }

  private static JsonNode document(Baseline baseline) throws IOException {
    return JSON.readTree(baseline.file("openapi.json").toFile());
  }
}
