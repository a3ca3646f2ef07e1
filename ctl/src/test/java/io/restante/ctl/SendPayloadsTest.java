package io.restante.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code restantectl send} sends each line as it would send one body. */
class SendPayloadsTest extends StubbedNodeCase {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"a\":1}\n{\"payload\":2}\n",
        "\uFEFF{\"a\":1}\r\n{\"payload\":2}",
        "{\"a\":1}\n{\"payload\":2}\n \n"
      })
  void eachLineIsAPayloadWithItsOwnId(String lines) throws IOException {
    List<JsonObject> items = send("orders --payloads --id run --key k", lines, 2);

    assertThat(items)
        .map(item -> item.json("payload"))
        .containsExactly("{\"a\":1}", "{\"payload\":2}");
    assertThat(items).map(item -> item.text("messageId")).containsExactly("run-1", "run-2");
    assertThat(items).map(item -> item.text("orderingKey")).containsOnly("k");
    assertThat(items).map(item -> item.text("queue")).containsOnly("orders");
  }

  @Test
  void textBecomesEventsOfOneType() throws IOException {
    JsonObject event =
        send("topics/log --lines --payloads --text --type line", "Grüße\n", 1).get(0);

    assertThat(event.text("payload")).isEqualTo("Grüße");
    assertThat(event.text("type")).isEqualTo("line");
    assertThat(event.text("topic")).isEqualTo("log");
  }

  @Test
  void lineIsTheBodyOfAnEnvelope() throws IOException {
    JsonObject envelope = send("mailboxes/bob --payloads --no-wake", "hello\n", 1).get(0);

    assertThat(envelope.bytes("body")).asString(UTF_8).isEqualTo("hello");
    assertThat(envelope.json("wake")).isEqualTo("false");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Pz8/Pw==", "Pz8_Pw", "Pz8/\\r\\nPw==\\n"})
  void bodyOfALineMayHaveEachFormOfBase64(String body) throws IOException {
    JsonObject envelope = send("mailboxes/bob --lines", "{\"body\":\"" + body + "\"}", 1).get(0);

    assertThat(envelope.text("body")).isEqualTo("Pz8/Pw==");
  }

  @ParameterizedTest
  @ValueSource(strings = {"mailboxes/bob", "orders"})
  void bodyThatIsNoBase64IsNamed(String target) throws IOException {
    restantectl("send " + target + " --lines --file " + file("{\"body\":\"a b\"}"), 2);

    assertThat(err.toString(UTF_8)).contains("lines:1:", "The field body must be base64.");
  }

  @ParameterizedTest
  @CsvSource({"--lines, ''", "--lines, '\n'", "--payloads, '\n'"})
  void arrayInPlaceOfLinesIsNamedWithItsRemedy(String option, String space) throws IOException {
    Object array = file("[%s{\"payload\":1}%<s]".formatted(space));

    restantectl("send orders " + option + " --file " + array, 2);

    assertThat(err.toString(UTF_8)).contains("lines:1:", "JSON array", "jq -c '.[]'");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mailboxes/m --type application/json",
        "mailboxes/m --content-type application/job+json;charset=utf-8",
        "orders --content-type application/job+json"
      })
  void indentedArrayIsRefusedForEachTypeOfJson(String target) throws IOException {
    restantectl("send " + target + " --payloads --file " + file("[\n  1,\n  2\n]\n"), 2);

    assertThat(err.toString(UTF_8)).contains("lines:1:", "JSON array");
    assertThat(requests).isEmpty();
  }

  @Test
  void lineThatIsNoJsonIsNamed() throws IOException {
    restantectl("send orders --payloads --file " + file("1\nlamp\n"), 2);

    assertThat(err.toString(UTF_8))
        .contains("lines:2:", "is not JSON", "--text", "No line was sent");
  }

  @Test
  void refusedLineNamesTheOption() throws IOException {
    restantectl("send orders --lines --file " + file("{\"a\":1}"), 2);

    assertThat(err.toString(UTF_8)).contains("--payloads");
  }

  private List<JsonObject> send(String arguments, String lines, int count) throws IOException {
    answers.add(JsonObject.of("items", Collections.nCopies(count, JsonObject.EMPTY)));
    restantectl("send " + arguments + " --file " + file(lines), 0);
    return posts.get(0).objects("items");
  }

  private String file(String lines) throws IOException {
    return Files.writeString(directory.resolve("lines"), lines).toString();
  }
}
