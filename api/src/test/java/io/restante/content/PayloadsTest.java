package io.restante.content;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.error.ValidationFailedException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class PayloadsTest {
  private static final String TEXT = "text/plain";
  private static final String BYTES = "application/pdf";

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = {"", " ", "application/json", "Application/JSON; charset=utf-8"})
  void jsonHasNoType(String type) {
    assertThat(Payloads.requireType(type)).isNull();
    assertThat(Payloads.ofText(type, "[1]")).isEqualTo("[1]");
    assertThat(Payloads.ofBytes(type, "[1]".getBytes(UTF_8))).isEqualTo("[1]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"text/xml", "TEXT/csv; header=present", "application/jsonl", "a/b+json"})
  void otherTypeIsKept(String type) {
    assertThat(Payloads.requireType(" " + type + " ")).isEqualTo(type);
  }

  @ParameterizedTest
  @ValueSource(strings = {"text", "text/", "/xml", "a/b/c", "text/x ml", "text/ü", "a/b;\nc=d"})
  void malformedTypeIsRefused(String type) {
    requireRefused("contentType", () -> Payloads.requireType(type));
  }

  @Test
  void typeHasAtMost128Characters() {
    String longest = "a/" + "b".repeat(126);

    assertThat(Payloads.requireType(longest)).isEqualTo(longest);
    requireRefused("contentType", () -> Payloads.requireType(longest + "b"));
  }

  @Test
  void textEscapesOnlyWhatJsonRequires() {
    String text = "\"a\"\\/\b\f\n\r\t\0\037ü📦";
    String payload = "\"\\\"a\\\"\\\\/\\b\\f\\n\\r\\t\\u0000\\u001fü📦\"";

    assertThat(Payloads.ofText(TEXT, text)).isEqualTo(payload);
    assertThat(Payloads.text(TEXT, payload)).isEqualTo(text);
    assertThat(Payloads.bytes(TEXT, payload)).isEqualTo(text.getBytes(UTF_8));
  }

  @Test
  void textMayHaveAnyEscapeOfJson() {
    assertThat(Payloads.text("TEXT/XML", " \"\\/\\u00FC\\ud83d\\udce6\"\n")).isEqualTo("/ü📦");
  }

  @Test
  void contentMayBeEmpty() {
    assertThat(Payloads.text(TEXT, Payloads.ofText(TEXT, ""))).isEmpty();
    assertThat(Payloads.bytes(BYTES, Payloads.ofBytes(BYTES, new byte[0]))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "1",
        "null",
        "[\"a\"]",
        "\"",
        "\"a",
        "\"a\"b\"",
        "\"a\\\"",
        "\"\\x\"",
        "\"\\u00f\"",
        "\"\\u+0fc\""
      })
  void payloadMustBeOneJsonString(String payload) {
    requireRefused("payload", () -> Payloads.text(TEXT, payload));
    requireRefused("payload", () -> Payloads.bytes(BYTES, payload));
  }

  @Test
  void halfOfASurrogatePairIsRefused() {
    requireRefused("payload", () -> Payloads.ofText(TEXT, "\ud83d"));
  }

  @Test
  void bytesAreStandardBase64WhichMayHaveLineBreaks() {
    byte[] bytes = {-5, -1, -2, 0};

    assertThat(Payloads.ofBytes(BYTES, bytes)).isEqualTo("\"+//+AA==\"");
    assertThat(Payloads.bytes(BYTES, "\"+\\/\\/+\\r\\nAA==\\n\"")).isEqualTo(bytes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"+//+AA", "-__-AA==", "-__-AA", "-__-\\r\\nAA\\n", "\\u002d__-AA"})
  void otherFormsOfBase64BecomeTheStandardOne(String text) {
    String payload = '"' + text + '"';

    assertThat(Payloads.bytes(BYTES, payload)).containsExactly(-5, -1, -2, 0);
    assertThat(Payloads.withStandardBase64(BYTES, payload)).isEqualTo("\"+//+AA==\"");
    for (String type : new String[] {null, "", "application/json", " text/plain", "no type"}) {
      assertThat(Payloads.withStandardBase64(type, payload)).isEqualTo(payload);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"+//+\\nAA==\\n\"", " \"+\\/\\/+\"", "\"AB==\"", "\"\"", "[1]", "null"})
  void payloadThatEarlierReleasesHaveHashedStaysAsItIs(String payload) {
    assertThat(Payloads.withStandardBase64(BYTES, payload)).isEqualTo(payload);
  }

  @ParameterizedTest
  @ValueSource(strings = {"A", "AAAAA", "AA=", "AAAA=", "A===", "-//-", "AA A", "AA==AA==", "üüüü"})
  void otherBase64IsRefused(String text) {
    requireRefused("payload", () -> Payloads.bytes(BYTES, '"' + text + '"'));
  }

  @Test
  void textOfABinaryTypeIsUtf8() {
    assertThat(Payloads.ofText("application/xml", "ü")).isEqualTo("\"w7w=\"");
    assertThat(Payloads.text("application/xml", "\"w7w=\"")).isEqualTo("ü");
  }

  @Test
  void bytesOfATextAreReadInItsCharset() {
    byte[] latin = "ü".getBytes(ISO_8859_1);

    assertThat(Payloads.ofBytes("text/csv; Charset=\"ISO-8859-1\"; a=b", latin)).isEqualTo("\"ü\"");
    requireRefused("payload", () -> Payloads.ofBytes("text/csv", latin));
    requireRefused("contentType", () -> Payloads.ofBytes("text/csv; charset=none", latin));
    requireRefused("contentType", () -> Payloads.ofBytes("text/csv; charset=", latin));
  }

  private static void requireRefused(String field, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            ValidationFailedException.class,
            refusal -> assertThat(refusal.field()).isEqualTo(field));
  }
}
