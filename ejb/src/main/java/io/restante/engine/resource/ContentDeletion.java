package io.restante.engine.resource;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.precondition.Precondition;
import java.util.function.LongPredicate;

/**
 * The request to delete a resource that can have content.
 *
 * @param force also deletes the content. Only for administrators of the domain
 * @param through the number of the newest item that the caller has seen, or null for any
 */
public record ContentDeletion(boolean force, Long through, Precondition precondition) {

  /** Deletes a resource with all that it has. */
  public static final ContentDeletion FORCED = new ContentDeletion(true, null, Precondition.NONE);

  /**
   * Requires that the deletion removes no item that the caller has not seen.
   *
   * @param hasItemAfter returns true if the locked resource has an item with a higher number
   * @throws RestanteException REVISION_CONFLICT
   */
  public void requireNoNewer(String items, LongPredicate hasItemAfter) {
    if (through != null && hasItemAfter.test(through)) {
      throw new RestanteException(
          ErrorCode.REVISION_CONFLICT,
          "There are %s after %d, so nothing was deleted. Read the resource and decide again."
              .formatted(items, through));
    }
  }
}
