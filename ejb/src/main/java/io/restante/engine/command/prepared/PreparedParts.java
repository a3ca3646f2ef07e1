package io.restante.engine.command.prepared;

import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.prepared.CommitId;
import io.restante.engine.resource.ResourceId;
import java.util.List;

/**
 * The sends and acknowledgements of a {@linkplain io.restante.engine.prepared.PreparedCommit
 * prepared commit}.
 *
 * @param resources those of all its rows, the sources first
 * @param parts they may lack those of deleted resources
 * @param rows the number of its rows. It is 0 if no write was left, so that nothing is stored
 * @param number rises with each commit that this node prepares. 0 if the parts were read
 */
public record PreparedParts(
    CommitId id, List<ResourceId> resources, List<CommitPart> parts, int rows, long number) {
  private static final int PART_OVERHEAD_BYTES = 512;

  public RequestSize size() {
    return new RequestSize(
        Math.max(1, rows),
        parts.stream()
            .mapToLong(
                part ->
                    PART_OVERHEAD_BYTES
                        + (part instanceof CommitPart.Send send ? send.claim().bytes() : 0L))
            .sum());
  }
}
