package io.restante.engine.pipeline;

import io.restante.engine.resource.ResourceId;
import jakarta.ejb.ApplicationException;

/**
 * Ends a batch on a worker, because the work on one resource would delay the requests of all
 * others. The requests of this resource run again in their order, on a thread that may wait for
 * locks.
 */
@ApplicationException(rollback = true)
public final class SlowRequestException extends RuntimeException {
  private final ResourceId resource;

  public SlowRequestException(ResourceId resource) {
    super(null, null, false, false);
    this.resource = resource;
  }

  ResourceId resource() {
    return resource;
  }
}
