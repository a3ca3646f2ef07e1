package io.restante.web.queue.administration;

import io.restante.queue.administration.PurgeBatch;
import io.restante.queue.administration.QueuePurge;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The result of a purge.
 *
 * @param before the time of the request, but not later than the start of the purge
 * @param leased messages that stay because they are leased
 * @param parked messages that stay because they are dead letters
 * @param hasMore true if the request must be repeated for the remaining messages
 * @param returned waiting messages that stay because the caller may not have counted them, or null
 */
@Schema(name = "QueuePurgeResult")
public record PurgeView(
    Instant before, long purged, long leased, long parked, boolean hasMore, Long returned) {
  static PurgeView of(QueuePurge.Result done) {
    PurgeBatch last = done.last();
    return new PurgeView(
        done.before(),
        last.purged(),
        last.leased(),
        last.parked(),
        last.hasMore(),
        last.returned() == 0 ? null : last.returned());
  }
}
