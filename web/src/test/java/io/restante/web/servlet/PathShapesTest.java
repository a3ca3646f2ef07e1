package io.restante.web.servlet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PathShapesTest {
  private final PathShapes shapes =
      new PathShapes(
          List.of(
              "/queues/{queue}/dead-letters/{message}", "/queues/{queue}/dead-letters/redrive"));

  private List<String> shape(String path) {
    return shapes.shape(PathShapes.segments(path));
  }

  @Test
  void namesDoNotChangeTheShape() {
    assertThat(shape("/queues/a/dead-letters/1")).isEqualTo(shape("/queues/%C3%A4/dead-letters/x"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/queues/a/dead-letters/redrive",
        "/queues//dead-letters/1",
        "/queues/a/dead-letters/1/2",
        "/queues/queues/dead-letters/1"
      })
  void wordsOfTemplatesAndEmptySegmentsChangeIt(String path) {
    assertThat(shape(path)).isNotEqualTo(shape("/queues/a/dead-letters/1"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/files/{name}.json", "/files/{path: .*}"})
  void templateWithAPatternIsRefused(String template) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new PathShapes(List.of(template)))
        .withMessageContaining(template);
  }

  @Test
  void parametersAreFoundByTheirSegments() {
    assertThat(PathShapes.parameters("/queues/{queue}/dead-letters/{message}"))
        .isEqualTo(Map.of(2, "queue", 4, "message"));
  }
}
