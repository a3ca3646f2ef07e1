package io.restante.ctl.yaml;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Builds the tree from the events of the parser. The library's own builder has no limit for
 * nesting, knows no merge keys, and counts aliases instead of what they expand to.
 */
public final class YamlReader {
  /** A payload may have 64 levels, and begins in the seventh. */
  private static final int DEEPEST = 80;

  /** The size of the document with all aliases expanded. A value counts its length and 16. */
  private static final long LARGEST_EXPANSION = 64 << 20;

  private static final int SIZE_OF_A_VALUE = 16;
  private static final String STANDARD_TAG = "tag:yaml.org,2002:";

  private final Iterator<Event> events;
  private final Map<String, Anchored> anchors = new HashMap<>();
  private long size;
  private int reachedDepth;

  private record Anchored(Node node, long size, int depth) {}

  private YamlReader(String text) {
    events = events(text).iterator();
  }

  static Iterable<Event> events(String text) {
    // With a smaller buffer, the time for a long value grows with the square of its length.
    LoadSettings settings =
        LoadSettings.builder()
            .setBufferSize(text.length() + 2)
            .setCodePointLimit(Integer.MAX_VALUE)
            .build();
    return new Parse(settings).parseString(text);
  }

  /**
   * Returns the only document of a text. Without one, the node is null.
   *
   * @throws YamlException for the first error
   */
  public static Node read(String text) {
    String lines = text.replace("\r\n", "\n").replace('\r', '\n');
    try {
      return new YamlReader(Separators.toSpaces(lines)).document();
    } catch (YamlEngineException e) {
      throw SyntaxErrors.explain(e, lines);
    }
  }

  private Node document() {
    Node found = new Node.Scalar(1, "", true);
    while (events.hasNext()) {
      if (events.next() instanceof DocumentStartEvent) {
        Node document = node(events.next(), 1);
        if (!found.isNull() && !document.isNull()) {
          throw new YamlException(
              document.line(), "A second document begins here. Join the two, or use two files.");
        }
        found = document.isNull() ? found : document;
      }
    }
    return found;
  }

  private Node node(Event event, int depth) {
    int line = event.getStartMark().orElseThrow().getLine() + 1;
    if (event instanceof AliasEvent alias) {
      return expand(alias.getAlias().getValue(), line, depth);
    }
    long sizeBefore = size;
    int depthBefore = reachedDepth;
    reachedDepth = 0;
    grow(line, SIZE_OF_A_VALUE, depth);
    Node node;
    if (event instanceof ScalarEvent scalar) {
      grow(line, scalar.getValue().length(), depth);
      boolean plain =
          tag(scalar.getTag(), line).map(t -> !t.equals("str")).orElse(scalar.isPlain());
      node = new Node.Scalar(line, scalar.getValue(), plain);
    } else {
      tag(((CollectionStartEvent) event).getTag(), line);
      node = event instanceof MappingStartEvent ? mapping(line, depth) : sequence(line, depth);
    }
    Anchored anchored = new Anchored(node, size - sizeBefore, reachedDepth - depth);
    ((NodeEvent) event).getAnchor().ifPresent(anchor -> anchors.put(anchor.getValue(), anchored));
    reachedDepth = Math.max(reachedDepth, depthBefore);
    return node;
  }

  private Node expand(String anchor, int line, int depth) {
    Anchored target = anchors.get(anchor);
    if (target == null) {
      throw new YamlException(
          line,
          "No anchor &%s is complete before this line. If *%s is text, put the value in quotes."
              .formatted(anchor, anchor));
    }
    grow(line, target.size(), depth + target.depth());
    return target.node().at(line);
  }

  private Node sequence(int line, int depth) {
    List<Node> items = new ArrayList<>();
    for (Event next = events.next(); !(next instanceof CollectionEndEvent); next = events.next()) {
      items.add(node(next, depth + 1));
    }
    return new Node.Sequence(line, items);
  }

  private Node mapping(int line, int depth) {
    Map<String, Node> entries = new LinkedHashMap<>();
    List<Node> merged = new ArrayList<>();
    for (Event next = events.next(); !(next instanceof CollectionEndEvent); next = events.next()) {
      Node first = node(next, depth + 1);
      if (!(first instanceof Node.Scalar key)) {
        throw new YamlException(first.line(), "A key must be a name, and not a list or a mapping.");
      }
      Node value = node(events.next(), depth + 1).at(key.line());
      if (key.plain() && key.text().equals("<<")) {
        merged.addAll(value instanceof Node.Sequence list ? list.items() : List.of(value));
      } else if (entries.putIfAbsent(key.text(), value) != null) {
        throw new YamlException(
            key.line(),
            "The key %s is already in line %s. Remove one of the two."
                .formatted(key.text(), entries.get(key.text()).line()));
      }
    }
    for (Node source : merged) {
      if (!(source instanceof Node.Mapping defaults)) {
        throw new YamlException(source.line(), "<< needs a mapping, such as <<: *defaults.");
      }
      defaults.entries().forEach(entries::putIfAbsent);
    }
    return new Node.Mapping(line, entries);
  }

  private static Optional<String> tag(Optional<String> tag, int line) {
    if (tag.isPresent() && !tag.get().matches(STANDARD_TAG + "(str|int|float|bool|null|map|seq)")) {
      throw new YamlException(
          line, "The tag " + tag.get() + " is not supported. If it is text, put it in quotes.");
    }
    return tag.map(name -> name.substring(STANDARD_TAG.length()));
  }

  private void grow(int line, long more, int depth) {
    size += more;
    reachedDepth = Math.max(reachedDepth, depth);
    if (depth > DEEPEST) {
      throw new YamlException(line, "The file is nested deeper than " + DEEPEST + " levels.");
    }
    if (size > LARGEST_EXPANSION) {
      throw new YamlException(
          line, "With its aliases expanded, the file is larger than 64 MiB. Split it by domain.");
    }
  }
}
