package io.restante.web.topic.group;

import io.restante.topic.group.administration.GroupAdministration;
import io.restante.web.call.TopicCall;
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

/** The route that lists the consumer groups of a topic. */
@Path("/v1/domains/{domain}/topics/{topic}/groups")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Consumer groups")
public class GroupListResource {
  @Inject private GroupAdministration groups;

  @GET
  @Operation(
      operationId = "listGroups",
      summary = "List the consumer groups that the caller manages, with their progress and lag",
      description = "`sort` is `name`, `unfinished` or `deadLetters`.")
  public GroupView.Page list(@BeanParam TopicCall call, @BeanParam ListParameters parameters) {
    return GroupView.Page.of(
        groups.list(call.caller(), call.address(), parameters.of(call.domain())));
  }
}
