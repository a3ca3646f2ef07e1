package io.restante.test.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.RestClient;
import io.restante.test.mailbox.RestMailbox;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Values with the wrong JSON type for their field. Restante refuses them and does not convert them.
 */
class JsonTypesIT {

  private static TestDomain fixture;
  private static RestMailbox mailbox;
  private static RestClient admin;

  @BeforeAll
  static void createMailbox() {
    fixture = TestDomain.newDomain();
    mailbox = fixture.mailbox();
    admin = fixture.admin();
  }

  private static void assertRefused(String field, String value) {
    Refusals.requireInvalid(
        admin.post(mailbox.path() + "/envelopes", envelope(field, value)), field);
    assertThat(mailbox.count()).isZero();
  }

  /** Returns an envelope that is valid except for this field. */
  private static String envelope(String field, String value) {
    StringBuilder json = new StringBuilder("{\"" + field + "\":" + value);
    for (String other : List.of("messageId", "body")) {
      if (!other.equals(field)) {
        json.append(",\"").append(other).append("\":\"AAAA\"");
      }
    }
    return json.append('}').toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "1.5", "true", "false", "[]", "[\"m\"]", "{}", "{\"a\":1}"})
  void textFieldAcceptsOnlyStrings(String value) {
    assertRefused("messageId", value);
    assertRefused("body", value);
    assertRefused("contentType", value);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"60\"", "\"\"", "60.5", "6e-1", "true", "[60]", "{}", "1e400", "-"})
  void numberFieldAcceptsOnlyWholeNumbers(String value) {
    if (value.equals("-")) {
      Refusals.require(
          admin.post(mailbox.path() + "/envelopes", envelope("ttlSeconds", value)),
          400,
          "VALIDATION_FAILED");
    } else {
      assertRefused("ttlSeconds", value);
      assertRefused("protocolVersion", value);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "1", "\"1\"", "\"other\"", "\"\"", "true", "[\"OTHER\"]", "{}"})
  void discardAcceptsOnlyTheNamesOfReasons(String value) {
    Refusals.requireInvalid(
        admin.post(
            mailbox.path() + "/discards",
            "{\"sender\":\"s\",\"messageId\":\"m\",\"reason\":" + value + "}"),
        "reason");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "1", "\"timed\"", "\"\"", "false", "[]"})
  void enumeratedFieldAcceptsOnlyItsNames(String value) {
    Refusals.requireInvalid(
        admin.put(mailbox.path(), "{\"retention\":" + value + "}"), "retention");
    Refusals.requireInvalid(
        admin.put(mailbox.path(), "{\"acknowledgements\":" + value + "}"), "acknowledgements");
    Refusals.requireInvalid(
        admin.post("/principals", "{\"name\":\"never-made\",\"kind\":" + value + "}"), "kind");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1893456000",
        "1893456000.5",
        "\"1893456000\"",
        "\"2030-01-01\"",
        "\"2030-01-01T00:00:00\"",
        "\"2030-13-01T00:00:00Z\"",
        "\"2030-02-30T00:00:00Z\"",
        "\"+1000000000-12-31T23:59:59.999999999Z\"",
        "\"+10000-01-01T00:00:00Z\"",
        "\"tomorrow\"",
        "\"\"",
        "true",
        "{}"
      })
  void timeWithoutAnOffsetOrOutOfBoundsIsRefused(String value) {
    String path = "/principals/" + admin.get("/whoami").text("principalId") + "/tokens";

    Refusals.requireInvalid(admin.post(path, "{\"expiresAt\":" + value + "}"), "expiresAt");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2030-01-01T00:00:00Z",
        "2030-01-01T00:00:00.123Z",
        "2030-01-01T02:00:00+02:00",
        "9999-12-31T23:59:59.999Z"
      })
  void timeInRfc3339IsAccepted(String time) {
    String path = "/principals/" + fixture.principal().id() + "/tokens";

    admin.post(path, "{\"expiresAt\":\"" + time + "\"}").expect(201);

    assertThat(admin.get(path).expect(200).json().path("tokens").findValuesAsText("expiresAt"))
        .containsExactly(
            OffsetDateTime.parse(time)
                .withOffsetSameInstant(ZoneOffset.UTC)
                .format(DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'")));
  }

  @Test
  void listFieldAcceptsOnlyListsOfObjects() {
    String path = "/domains/" + fixture.domain() + "/envelopes";
    for (String items : List.of("{}", "\"\"", "1")) {
      Refusals.requireInvalid(admin.post(path, "{\"items\":" + items + "}"), "items");
    }
    for (String item : List.of("null", "[]", "1", "\"a\"")) {
      String body = "{\"items\":[" + item + "]}";
      assertThat(admin.post(path, body).expect(200).json().at("/items/0/problem/detail").asText())
          .isEqualTo("An item must be an object");
      assertThat(admin.post(mailbox.path() + "/acknowledgements", body).expect(400).text())
          .contains("VALIDATION_FAILED", "items[0] must be an object");
    }
  }

  @Test
  void listAcceptsUpToHundredItems() {
    admin.post(mailbox.path() + "/acknowledgements", identities(100)).expect(200);
    Refusals.requireInvalid(
        admin.post(mailbox.path() + "/acknowledgements", identities(101)), "items");
  }

  private static String identities(int number) {
    String identity = "{\"sender\":\"s\",\"messageId\":\"m\"}";
    return "{\"items\":[" + String.join(",", Collections.nCopies(number, identity)) + "]}";
  }
}
