package io.restante.engine.body;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.restante.access.Protection;
import io.restante.error.ValidationFailedException;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ContentRedactorTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\'',
      textBlock =
          """
          /card            | {"card":1,"a":2}                               | {"a":2}
          /card            | {"a":1,"card":{"card":[1]},"b":2}              | {"a":1,"b":2}
          /card            | {"c\\u0061rd":1}                                | {}
          /card            | {"card":1,"a":2,"card":3}                      | {"a":2}
          /card            | {"card":null}                                  | {}
          /card            | { "Card": 1, "a": {"card": 2} }                | { "Card": 1, "a": {"card": 2} }
          /card            | [{"card":1}]                                   | [{"card":1}]
          /card            | "card"                                         | "card"
          /a~1b/c~0d       | {"a/b":{"c~d":1,"e":2},"a":{"b":{"c~d":3}}}    | {"a/b":{"e":2},"a":{"b":{"c~d":3}}}
          /~01             | {"~1":1,"/":2}                                 | {"/":2}
          /items/*/price   | {"items":[{"price":1,"n":2},3,{"price":[4]}]}  | {"items":[{"n":2},3,{}]}
          /items/*/price   | {"items":{"x":{"price":1},"y":null}}           | {"items":{"x":{},"y":null}}
          /*/*/price       | [[{"price":1}],[],[{"price":2},{"price":3}]]   | [[{}],[],[{},{}]]
          /items/1/price   | {"items":[{"price":1},{"price":2}]}            | {"items":[{"price":1},{}]}
          /cards/0         | {"cards":[[1],2]}                              | {"cards":[null,2]}
          /0               | {"0":1}                                        | {}
          /card            | {"z":1.10,"card":0,"e":1e400,"n":-0,"t":true}  | {"z":1.10,"e":1e400,"n":-0,"t":true}
          /card            | {"card":0,"a\\"b":"\\n\\"ü"}                      | {"a\\"b":"\\n\\"ü"}
          /card            | {"card":1                                      | null
          /card            | {"card":[1},"a":2}                             | null
          /card            | {} {"card":1}                                  | null
          """)
  void removesTheFieldAndKeepsTheRest(String pointer, String json, String expected) {
    assertThat(ContentRedactor.withoutFields(Protection.ofFields(pointer), json))
        .isEqualTo(expected);
  }

  @Test
  void longStringIsCopiedOnlyIntoTheResult() {
    int length = 4 << 20;
    String string = '"' + "x".repeat(length) + '"';
    String withCard = "{\"card\":1,\"a\":" + string + "}";

    assertThat(allocatedFor(string)).isLessThan(length / 4);
    assertThat(allocatedFor(withCard)).isLessThan(5L * length / 2);
  }

  @Test
  void payloadWithTooManyLevelsIsLeftOut() {
    String deep = "[".repeat(100_000) + "]".repeat(100_000);

    assertThat(ContentRedactor.withoutFields(Protection.ofFields("/card"), deep)).isEqualTo("null");
  }

  private static long allocatedFor(String json) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    Protection card = Protection.ofFields("/card");
    assertThat(ContentRedactor.withoutFields(card, "{\"card\":1}")).isEqualTo("{}");
    long before = threads.getCurrentThreadAllocatedBytes();
    String shown = ContentRedactor.withoutFields(card, json);
    long bytes = threads.getCurrentThreadAllocatedBytes() - before;
    assertThat(shown.length()).isGreaterThan(json.length() - 10);
    return bytes;
  }

  @Test
  void headersAreRemovedInAnyCase() {
    MessageBody content = new MessageBody("not parsed", Map.of("Authorization", "x", "kind", "y"));

    assertThat(ContentRedactor.apply(new Protection(null, List.of("authorization")), content))
        .isEqualTo(new MessageBody("not parsed", Map.of("kind", "y")));
  }

  @Test
  void payloadIsNotParsedWithoutProtectedFields() {
    assertThat(ContentRedactor.withoutFields(Protection.NONE, "{malformed"))
        .isEqualTo("{malformed");
  }

  @Test
  void textAndBytesOfACloudEventAreLeftOutAsAWhole() {
    Protection card = Protection.ofFields("/card");

    assertThat(
            ContentRedactor.apply(card, new MessageBody("\"e30=\"", Map.of("data_base64", "true"))))
        .isEqualTo(new MessageBody("null", Map.of()));
    assertThat(
            ContentRedactor.apply(
                    card, new MessageBody("\"<card/>\"", Map.of("datacontenttype", "text/xml")))
                .payload())
        .isEqualTo("null");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "card", "/", "/a/", "/*", "/items/*", "/a~2", "/a~"})
  void malformedPointerIsRefused(String pointer) {
    assertThatThrownBy(() -> Protection.ofFields("/card", pointer))
        .isInstanceOf(ValidationFailedException.class)
        .hasMessageStartingWith("protected.fields[1] must");
  }
}
