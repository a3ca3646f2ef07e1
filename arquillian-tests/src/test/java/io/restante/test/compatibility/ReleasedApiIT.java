package io.restante.test.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.restante.test.access.ApiDocument;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the OpenAPI document with that of the last release. */
class ReleasedApiIT {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String MAILBOX =
      "/paths/~1restante~1v1~1domains~1{domain}~1mailboxes~1{mailbox}";
  private static final String SCHEMAS = "/components/schemas/";

  @Test
  void documentOffersAllThatTheReleaseOfferedAndRequiresNoMore() throws IOException {
    List<String> patterns = Baseline.PREVIOUS.exceptions("api-pattern");
    List<String> breaks = ApiFacts.breaks(released(), ApiDocument.read());

    assertThat(patterns).allMatch(pattern -> breaks.stream().anyMatch(b -> b.matches(pattern)));
    assertThat(breaks)
        .filteredOn(found -> patterns.stream().noneMatch(found::matches))
        .containsExactlyInAnyOrderElementsOf(Baseline.PREVIOUS.exceptions("api"));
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
        SCHEMAS + "Mailbox/properties | pendingCount | | gone: GET .*\\.pendingCount",
        SCHEMAS
            + "Mailbox/properties/pendingCount | type | \"string\" | gone: .*\\.pendingCount is integer int64",
        SCHEMAS + "Retention | enum | [\"TIMED\"] | gone: .*\\.retention = UNTIL_FINALIZED",
        SCHEMAS + "MailboxRequest | required | [\"owner\"] | new: PUT .*\\.owner is required",
        SCHEMAS + "MailboxRequest/properties/maxPendingCount | maximum | 9 | new: .* has maximum 9"
      })
  @Tag("thorough")
  void plantedBreakIsFound(String pointer, String field, String value, String expected)
      throws IOException {
    JsonNode changed = released();
    ObjectNode parent = (ObjectNode) changed.at(pointer);
    if (value == null) {
      parent.remove(field);
    } else {
      parent.set(field, JSON.readTree(value));
    }

    assertThat(ApiFacts.breaks(released(), changed)).anyMatch(found -> found.matches(expected));
  }

  private static JsonNode released() throws IOException {
    return JSON.readTree(Baseline.INTERFACES.resolve("openapi.json").toFile());
  }
}
