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

  private static Request read(String field, String value) {
    byte[] body = "{\"%s\":%s}".formatted(field, value).getBytes(StandardCharsets.UTF_8);
    return (Request) Json.read(new ByteArrayInputStream(body), Request.class);
  }
}
