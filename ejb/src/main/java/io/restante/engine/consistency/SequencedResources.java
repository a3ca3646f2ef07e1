package io.restante.engine.consistency;

import io.restante.engine.resource.ResourceKind;

/**
 * The resources of a kind that assigns rising numbers. After a restore, no number may be assigned
 * again.
 */
public interface SequencedResources {
  ResourceKind kind();

  /**
   * Raises all sequences of all resources, and makes the delivery tokens of earlier receives
   * invalid. Returns the number of resources.
   */
  int skipSequences(long skipped);
}
