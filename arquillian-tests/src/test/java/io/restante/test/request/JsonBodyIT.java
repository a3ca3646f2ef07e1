package io.restante.test.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.mailbox.RestMailbox;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Requests with malformed JSON, with other JSON than expected, or without JSON. None of them
 * changes anything.
 */
class JsonBodyIT {

  private static final String SECRET = "do-not-repeat-me";

  private final TestDomain fixture = TestDomain.newDomain();
  private final RestMailbox mailbox = fixture.mailbox();
  private final RestClient admin = fixture.admin();
  private final String submits = mailbox.path() + "/envelopes";
  private Map<String, Object> before;

  @BeforeEach
  void readMailbox() {
    before = Rows.mailbox(mailbox.domain(), mailbox.name());
  }

  @AfterEach
  void assertNothingChanged() {
    assertThat(Rows.mailbox(mailbox.domain(), mailbox.name())).isEqualTo(before);
    assertThat(Rows.envelopes(mailbox.domain(), mailbox.name())).isZero();
  }

  private static void assertSecretNotRepeated(Reply refusal) {
    assertThat(refusal.text()).doesNotContain(SECRET);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        "null",
        "true",
        "17",
        "\"do-not-repeat-me\"",
        "[]",
        "[{\"messageId\":\"do-not-repeat-me\",\"body\":\"\"}]",
        "{",
        "{\"messageId\":\"do-not-repeat-me",
        "{\"messageId\":\"do-not-repeat-me\",\"body\":\"\"",
        "{\"messageId\":\"do-not-repeat-me\",\"body\":\"\"}}",
        "{\"messageId\":\"do-not-repeat-me\",\"body\":\"\"} do-not-repeat-me",
        "{\"messageId\":\"do-not-repeat-me\",\"body\":\"\"}{}",
        "{\"messageId\":\"do-not-repeat-me\",\"body\":\"\",}",
        "{messageId:\"do-not-repeat-me\",\"body\":\"\"}",
        "{'messageId':'do-not-repeat-me','body':''}",
        "{\"messageId\":do-not-repeat-me}",
        "{\"messageId\":\"do-not-repeat-me\",\"body\":\"\\x\"}",
        "{\"messageId\":\"do-not-repeat-me\",\"ttlSeconds\":NaN,\"body\":\"\"}",
        "{\"messageId\":\"do-not-repeat-me\",\"ttlSeconds\":0x3c,\"body\":\"\"}",
        "{\"messageId\":\"do-not-repeat-me\",\"ttlSeconds\":060,\"body\":\"\"}",
        "{\"messageId\":\"do-not-repeat-me\",/* no */\"body\":\"\"}",
        "messageId=do-not-repeat-me&body=",
        "<messageId>do-not-repeat-me</messageId>"
      })
  void bodyThatIsNotOneJsonObjectIsRefused(String body) {
    assertSecretNotRepeated(Refusals.require(admin.post(submits, body), 400, "VALIDATION_FAILED"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"NUL", "{NUL}", "{\"messageId\":\"aNULb\",\"body\":\"\"}"})
  void nulCharacterIsRefused(String body) {
    Refusals.require(admin.post(submits, body.replace("NUL", "\0")), 400, "VALIDATION_FAILED");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{\"messageId\":\"m\",\"body\":\"\",\"prio\":\"do-not-repeat-me\"} | prio",
        "{\"messageId\":\"m\",\"body\":\"\",\"sender\":\"do-not-repeat-me\"} | sender",
        "{\"messageId\":\"m\",\"body\":\"\",\"mailbox\":\"do-not-repeat-me\"} | mailbox",
        "{\"messageID\":\"do-not-repeat-me\",\"body\":\"\"} | messageID",
        "{\"messageId\":\"m\",\"body\":\"\",\"\":\"do-not-repeat-me\"} | ''"
      })
  void unknownFieldIsRefusedWithItsName(String body, String field) {
    assertSecretNotRepeated(Refusals.requireInvalid(admin.post(submits, body), field));
  }

  @Test
  void unknownFieldOfAnItemIsRefusedWithItsPath() {
    Reply reply =
        admin.post(
            mailbox.path() + "/acknowledgements",
            "{\"items\":[{\"sender\":\"s\",\"messageId\":\"m\"},{\"x\":\"do-not-repeat-me\"}]}");

    assertSecretNotRepeated(Refusals.requireInvalid(reply, "items[1].x"));
  }

  @Test
  void longNameOfAnUnknownFieldIsShortened() {
    Reply refusal = admin.post(submits, "{\"" + "x".repeat(50_000) + "\":1}");

    Refusals.require(refusal, 400, "VALIDATION_FAILED");
    assertThat(refusal.text()).hasSizeLessThan(600);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"messageId\":\"m\",\"body\":\"\",\"body\":\"AAAA\"}",
        "{\"messageId\":\"m\",\"messageId\":\"m\",\"body\":\"\"}",
        "{\"messageId\":\"m\",\"message\\u0049d\":\"n\",\"body\":\"\"}"
      })
  void repeatedFieldIsRefused(String body) {
    Refusals.require(admin.post(submits, body), 400, "VALIDATION_FAILED");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"[", "{\"x\":", "{\"messageId\":[", "{\"messageId\":\"m\",\"y\":[{\"z\":"})
  void malformedNestingOfTenThousandLevelsIsRefused(String opening) {
    Refusals.require(admin.post(submits, opening.repeat(10_000)), 400, "VALIDATION_FAILED");
  }

  @Test
  void wellFormedNestingOfTenThousandLevelsIsRefused() {
    String nested = "[".repeat(10_000) + "]".repeat(10_000);

    Refusals.require(admin.post(submits, nested), 400, "VALIDATION_FAILED");
    Refusals.require(
        admin.post(submits, "{\"messageId\":\"m\",\"body\":" + nested + "}"),
        400,
        "VALIDATION_FAILED");
  }

  @Test
  void bytesThatAreNotUtf8AreRefused() {
    byte[] latin1 =
        "{\"messageId\":\"caf\u00e9\",\"body\":\"\"}".getBytes(StandardCharsets.ISO_8859_1);
    byte[] overlong = {'{', '"', (byte) 0xc0, (byte) 0xaf, '"', ':', '1', '}'};

    Refusals.require(admin.post(submits, latin1), 400, "VALIDATION_FAILED");
    Refusals.require(admin.post(submits, overlong), 400, "VALIDATION_FAILED");
  }

  /** With an idempotency key, Restante also computes a fingerprint of the text. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"messageId\":\"SURROGATE\",\"body\":\"\"}",
        "{\"messageId\":\"m\",\"body\":\"\",\"SURROGATE\":1}",
        "{\"messageId\":\"m\",\"body\":\"\",\"contentType\":\"SURROGATE\"}"
      })
  void loneSurrogatesAreRefused(String body) {
    String escaped = body.replace("SURROGATE", "\\ud800");

    Refusals.require(admin.post(submits, escaped), 400, "VALIDATION_FAILED");
    Refusals.require(admin.withKey("k").post(submits, escaped), 400, "VALIDATION_FAILED");
  }

  @Test
  void textWithALoneSurrogateIsNotStored() {
    String tokens = "/principals/" + fixture.principal().id() + "/tokens";
    String label = "{\"label\":\"\\udfff\"}";
    String queue = "/domains/" + fixture.domain() + "/queues/q";
    admin.put(queue, "{}").expect(201);
    String payload = "{\"messageId\":\"m\",\"payload\":[\"\\ud83d\"]}";

    for (RestClient caller : List.of(admin, admin.withKey("k"))) {
      Refusals.requireInvalid(caller.post(tokens, label), "label");
      Refusals.requireInvalid(caller.post(queue + "/messages", payload), "payload");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16", "UTF-16LE", "UTF-16BE", "UTF-32"})
  void otherUnicodeEncodingsAreRefused(String charset) {
    byte[] body = "{\"messageId\":\"m\",\"body\":\"\"}".getBytes(Charset.forName(charset));

    Refusals.require(admin.post(submits, body), 400, "VALIDATION_FAILED");
  }

  @Test
  void missingRequestBodyLacksTheRequiredFields() {
    Refusals.requireInvalid(admin.send("POST", submits, null), "messageId");
  }
}
