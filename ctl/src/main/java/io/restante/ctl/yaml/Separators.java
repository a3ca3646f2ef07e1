package io.restante.ctl.yaml;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/**
 * Replaces white space that the parser refuses between tokens. YAML allows tabs there, and a text
 * from a web page has no-break spaces.
 */
final class Separators {
  private static final char NO_BREAK_SPACE = 0xA0;

  private Separators() {}

  /** Values stay as they are. So does a tab in the indentation, because its width is unknown. */
  static String toSpaces(String text) {
    if (text.indexOf('\t') < 0 && text.indexOf(NO_BREAK_SPACE) < 0) {
      return text;
    }
    boolean json = text.stripLeading().startsWith("{");
    String spaced =
        Stream.of(text.replace(NO_BREAK_SPACE, ' ').split("\n", -1))
            .map(line -> json ? line.replace('\t', ' ') : afterIndentation(line))
            .collect(Collectors.joining("\n"));
    int[] written = text.codePoints().toArray();
    int[] result = spaced.codePoints().toArray();
    for (Event event : YamlReader.events(spaced)) {
      if (event instanceof ScalarEvent) {
        int start = event.getStartMark().orElseThrow().getIndex();
        int end = event.getEndMark().orElseThrow().getIndex();
        System.arraycopy(written, start, result, start, end - start);
      }
    }
    return new String(result, 0, result.length);
  }

  private static String afterIndentation(String line) {
    String content = line.stripLeading();
    int kept = content.isEmpty() || content.startsWith("#") ? 0 : line.length() - content.length();
    return line.substring(0, kept) + line.substring(kept).replace('\t', ' ');
  }
}
