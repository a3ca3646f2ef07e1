package io.restante.web.topic;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.Authorization;
import io.restante.idempotency.StoredAnswer;
import io.restante.resource.Change;
import io.restante.topic.TopicAddress;
import io.restante.topic.TopicState;
import io.restante.topic.administration.TopicAdministration;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes that create, change, show, pause and delete a topic. */
@Path("/v1/domains/{domain}/topics/{topic}")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Topics")
public class TopicResource {
  @Inject private TopicAdministration topics;
  @Inject private Writes writes;

  @PUT
  @Extension(name = OpenApiRefusals.ALSO, value = "CONFLICT")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "putTopic",
      summary = "Create or change a topic",
      description = "An absent field keeps its value, or gets the default in a new topic.")
  @APIResponse(
      responseCode = "200",
      description = "Changed",
      content = @Content(schema = @Schema(implementation = TopicView.class)))
  @APIResponse(
      responseCode = "201",
      description = "Created",
      content = @Content(schema = @Schema(implementation = TopicView.class)))
  public Response put(
      @PathParam("domain") String domain,
      @PathParam("topic") String topic,
      TopicRequest request,
      @Context HttpServletRequest http) {
    RequestFacts facts = RequestFacts.of(http);
    TopicAddress address = new TopicAddress(domain, topic);
    return writes.run(
        facts,
        request,
        Authorization.on(address.domain(), address.resource(), Capability.TOPIC_MANAGE),
        () -> {
          Change<TopicState> change = topics.put(facts.caller(), address, request::applyTo);
          return Responses.json(change.created() ? 201 : 200, TopicView.of(change.state()));
        });
  }

  @GET
  @Operation(operationId = "getTopic", summary = "Show a topic and its counters")
  public TopicView get(
      @PathParam("domain") String domain,
      @PathParam("topic") String topic,
      @Context HttpServletRequest http) {
    return TopicView.of(
        topics.get(RequestFacts.of(http).caller(), new TopicAddress(domain, topic)));
  }

  @DELETE
  @Extension(name = OpenApiRefusals.ALSO, value = "CONFLICT")
  @Operation(
      operationId = "deleteTopic",
      summary = "Delete a topic",
      description =
          "If the topic has events, the request fails with `CONFLICT`, unless `force` is true.")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "Deleted")
  public Response delete(
      @PathParam("domain") String domain,
      @PathParam("topic") String topic,
      @Parameter(description = "Also delete a topic with events. Needs the grant `admin`")
          @QueryParam("force")
          @DefaultValue("false")
          boolean force,
      @Context HttpServletRequest http) {
    RequestFacts facts = RequestFacts.of(http);
    TopicAddress address = new TopicAddress(domain, topic);
    return writes.run(
        facts,
        new Deletion(force),
        Authorization.on(
            address.domain(),
            address.resource(),
            force ? Capability.ADMIN : Capability.TOPIC_MANAGE),
        () -> {
          topics.delete(facts.caller(), address, force);
          return new StoredAnswer(Response.Status.NO_CONTENT.getStatusCode(), null);
        });
  }

  @POST
  @Path("pause")
  @Operation(
      operationId = "pauseTopic",
      summary = "Pause a topic",
      description =
          "While the topic is paused, it accepts no events. Its events can be read. Safe to repeat.")
  @APIResponse(
      responseCode = "200",
      description = "The paused topic",
      content = @Content(schema = @Schema(implementation = TopicView.class)))
  public Response pause(
      @PathParam("domain") String domain,
      @PathParam("topic") String topic,
      @Context HttpServletRequest http) {
    return change(domain, topic, http, topics::pause);
  }

  @POST
  @Path("resume")
  @Operation(
      operationId = "resumeTopic",
      summary = "Resume a paused topic",
      description = "Safe to repeat.")
  @APIResponse(
      responseCode = "200",
      description = "The resumed topic",
      content = @Content(schema = @Schema(implementation = TopicView.class)))
  public Response resume(
      @PathParam("domain") String domain,
      @PathParam("topic") String topic,
      @Context HttpServletRequest http) {
    return change(domain, topic, http, topics::resume);
  }

  private Response change(String domain, String topic, HttpServletRequest http, Act act) {
    RequestFacts facts = RequestFacts.of(http);
    TopicAddress address = new TopicAddress(domain, topic);
    return writes.run(
        facts,
        new Nothing(),
        Authorization.on(address.domain(), address.resource(), Capability.TOPIC_MANAGE),
        () -> Responses.json(200, TopicView.of(act.on(facts.caller(), address))));
  }

  private interface Act {
    TopicState on(Caller caller, TopicAddress address);
  }

  private record Deletion(boolean force) {}

  private record Nothing() {}
}
