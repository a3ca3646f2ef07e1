package io.restante.web.queue;

import io.restante.engine.resource.ResourceLists;
import io.restante.queue.administration.QueueDescription;
import io.restante.web.call.Call;
import io.restante.web.request.ListParameters;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that lists the queues of a domain. */
@Path("/v1/domains/{domain}/queues")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Queues")
public class QueueListResource {
  @Inject private ResourceLists lists;
  @Inject private QueueDescription kind;

  @GET
  @Operation(
      operationId = "listQueues",
      summary = "List the queues that the caller may read, with their counters",
      description =
          "`sort` is `name`, `storedMessages`, `inFlightMessages`, `deadLetterMessages`,"
              + " `oldestSeconds`, `sentPerMinute` or `finishedPerMinute`.")
  public QueueView.Page list(@BeanParam Call call, @BeanParam ListParameters parameters) {
    return QueueView.Page.of(lists.page(call.caller(), kind, parameters.of(call.domain())));
  }
}
