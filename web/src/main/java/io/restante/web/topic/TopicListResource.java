package io.restante.web.topic;

import io.restante.engine.resource.ResourceLists;
import io.restante.topic.administration.TopicDescription;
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

/** The route that lists the topics of a domain. */
@Path("/v1/domains/{domain}/topics")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Topics")
public class TopicListResource {
  @Inject private ResourceLists lists;
  @Inject private TopicDescription kind;

  @GET
  @Operation(
      operationId = "listTopics",
      summary = "List the topics that the caller may read, with their counters",
      description = "`sort` is `name`, `storedEvents`, `storedBytes`, `fullPercent` or `groups`.")
  public TopicView.Page list(@BeanParam Call call, @BeanParam ListParameters parameters) {
    return TopicView.Page.of(lists.page(call.caller(), kind, parameters.of(call.domain())));
  }
}
