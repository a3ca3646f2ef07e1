package io.restante.web.queue.administration;

import io.restante.queue.Subqueue;
import io.restante.queue.administration.MessageAdministration;
import io.restante.queue.subqueue.SubqueueBulkStore;
import io.restante.web.call.QueueCall;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that shows the subqueues of a queue. */
@Path("/v1/domains/{domain}/queues/{queue}/subqueues")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Queues")
public class SubqueueResource {
  @Inject private MessageAdministration messages;

  /** The messages with one priority and one fairness key. */
  @Schema(name = "Subqueue")
  public record SubqueueView(int priority, String fairnessKey, long ready, long inFlight) {
    private static SubqueueView of(SubqueueBulkStore.Counts counts) {
      Subqueue name = counts.subqueue();
      return new SubqueueView(
          name.priority(), name.fairnessKey(), counts.ready(), counts.inFlight());
    }
  }

  /** The largest subqueues, and the number of all. */
  public record SubqueueList(List<SubqueueView> subqueues, long total) {}

  @GET
  @Operation(
      operationId = "listSubqueues",
      summary = "List the largest subqueues",
      description =
          "A subqueue is the ready and leased messages with one priority and one fairness key. The"
              + " list has up to 100, without the messages that have priority 4 and no key.")
  public SubqueueList list(@BeanParam QueueCall call) {
    SubqueueBulkStore.LargestSubqueues largest = messages.subqueues(call.caller(), call.address());
    return new SubqueueList(
        largest.subqueues().stream().map(SubqueueView::of).toList(), largest.total());
  }
}
