package io.restante.web.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class BoundedParserTest {

  private static final String MANY = "[" + "{},".repeat(100_000) + "{}]";

  record Request(List<Request> items, List<String> names, RawJson payload) {}

  @Test
  void longListsAreRefusedWhileTheyAreRead() {
    assertThatThrownBy(() -> read("items", MANY)).hasMessageContaining("too many items");
    assertThatThrownBy(() -> read("names", MANY.replace("{}", "\"a\"")))
        .hasMessageContaining("too many items");
  }

  @Test
  void payloadMayHaveAnyNumberOfTokens() {
    assertThat(read("payload", MANY).payload().text()).isEqualTo(MANY);
  }

  /** Stored hashes cover this text. */
  @Test
  void longStringHasTheSameEscapesAsAShortOne() {
    String part = "\\u0001\\u001f\\u007f\\b\\t\\n\\f\\r\\\"\\\\\\/\\u00e9\u20ac\ud83d\udce6";
    String copied = read("payload", "\"" + part + "\"").payload().text().replaceAll("^\"|\"$", "");

    String text = read("payload", "[1, \"" + part.repeat(10_000) + "\", 2]").payload().text();

    assertThat(text.equals("[1,\"" + copied.repeat(10_000) + "\",2]")).isTrue();
  }

  @Test
  void payloadThatNoTargetCanTakeIsRefusedBeforeItsEnd() {
    String endless = "[" + ("\"" + "a".repeat(1 << 20) + "\",").repeat(16);

    assertThatThrownBy(() -> read("payload", endless))
        .hasMessageStartingWith("payload must have at most 15728640 bytes");
  }

  private static Request read(String field, String value) {
    byte[] body = "{\"%s\":%s}".formatted(field, value).getBytes(StandardCharsets.UTF_8);
    return (Request) Json.read(new ByteArrayInputStream(body), Request.class);
  }
}
