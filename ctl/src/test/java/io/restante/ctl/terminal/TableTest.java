package io.restante.ctl.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class TableTest {
  @Test
  void columnsAreAlignedForWideLettersAndAbsentFields() {
    List<JsonObject> rows =
        List.of(
            JsonObject.of("name", "灯灯灯").with("lag", JsonObject.of("events", 3)),
            JsonObject.of("name", "e\u0301"));

    assertThat(Table.of("name LAG=lag.events", rows))
        .containsExactly("NAME    LAG", "灯灯灯  3", "e\u0301       -");
  }

  @Test
  void textCannotMoveTheCursorOrAddALine() {
    String text = "a\n\033[2J" + Character.toString(0x9B) + Character.toString(0x202E);

    assertThat(Table.of(JsonObject.of("detail", text)))
        .containsExactly("detail  a\\n\\u001b[2J\\u009b\\u202e");
  }

  @Test
  void escapedJsonHasTheSameValue() {
    String text = "👩" + Character.toString(0x200D) + "💻\\n" + Character.toString(0x2028);

    assertThat(Json.read(Texts.visible(Json.write(text)))).isEqualTo(text);
  }
}
