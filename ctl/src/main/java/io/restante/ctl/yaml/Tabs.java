package io.restante.ctl.yaml;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/** YAML allows tabs between tokens and in JSON, but the parser refuses them. */
final class Tabs {
  private Tabs() {}

  /**
   * Replaces tabs by spaces, except in values, and in indentation, where their width is unknown.
   */
  static String replaceSeparators(String text) {
    if (text.indexOf('\t') < 0) {
      return text;
    }
    boolean json = text.stripLeading().startsWith("{");
    String spaced =
        Stream.of(text.split("\n", -1))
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
