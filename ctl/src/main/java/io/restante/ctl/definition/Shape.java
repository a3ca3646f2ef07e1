package io.restante.ctl.definition;

import io.restante.ctl.yaml.Node;

/** The type of a field. */
@FunctionalInterface
interface Shape {
  /**
   * Returns the plain value of a node that is not null.
   *
   * @throws YamlException if the node has another type
   */
  Object read(String field, Node node);
}
