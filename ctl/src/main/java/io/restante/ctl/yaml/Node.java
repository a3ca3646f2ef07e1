package io.restante.ctl.yaml;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** A part of a YAML document. The line of a value in a mapping is that of its key. */
public sealed interface Node {
  int line();

  /** Returns the same content in another line. */
  Node at(int other);

  /** Returns true for a key without a value, and for {@code null} and {@code ~}. */
  default boolean isNull() {
    return this instanceof Scalar scalar
        && scalar.plain()
        && Set.of("", "~", "null", "Null", "NULL").contains(scalar.text());
  }

  /**
   * A value as it was written. Its reader decides on the type, so {@code no} can be a name.
   *
   * @param plain false if quotes or a tag make it text
   */
  record Scalar(int line, String text, boolean plain) implements Node {
    @Override
    public Node at(int other) {
      return new Scalar(other, text, plain);
    }
  }

  /** A list. */
  record Sequence(int line, List<Node> items) implements Node {
    @Override
    public Node at(int other) {
      return new Sequence(other, items);
    }
  }

  /** Keys with their values, in the order of the document. */
  record Mapping(int line, Map<String, Node> entries) implements Node {
    @Override
    public Node at(int other) {
      return new Mapping(other, entries);
    }
  }
}
