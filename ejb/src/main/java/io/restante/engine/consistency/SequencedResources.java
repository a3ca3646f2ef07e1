package io.restante.engine.consistency;

import io.restante.engine.resource.ResourceKind;

/**
 * Advances the sequences of one kind of resource after a restore of the database, so that no number
 * is assigned twice.
 */
public interface SequencedResources {
  ResourceKind kind();

  /**
   * Raises all sequences of all resources, and makes the delivery tokens of earlier receives
   * invalid. Returns the number of resources.
   */
  int skipSequences(long skipped);
}
