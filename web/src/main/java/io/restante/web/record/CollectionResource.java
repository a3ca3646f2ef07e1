package io.restante.web.record;

import io.restante.access.Capability;
import io.restante.access.service.AuthorizationCheck;
import io.restante.engine.resource.ContentDeletion;
import io.restante.engine.resource.ResourceLists;
import io.restante.engine.resource.UpsertResult;
import io.restante.platform.precondition.Precondition;
import io.restante.record.CollectionAddress;
import io.restante.record.service.CollectionAdministration;
import io.restante.record.store.CollectionDescription;
import io.restante.record.store.CollectionRow;
import io.restante.web.call.Call;
import io.restante.web.call.CollectionCall;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.json.ProtectedParts;
import io.restante.web.request.DeletionParameters;
import io.restante.web.request.ListParameters;
import io.restante.web.request.Preconditions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes that create, change, show, list and delete collections. */
@Path("/v1/domains/{domain}/collections")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Records")
public class CollectionResource {
  @Inject private CollectionAdministration collections;
  @Inject private ResourceLists lists;
  @Inject private CollectionDescription kind;
  @Inject private Writes writes;

  @GET
  @Operation(
      operationId = "listCollections",
      summary = "List the collections that the caller may manage, with their counters",
      description = "`sort` is `name`, `recordCount`, `recordBytes` or `fullPercent`.")
  public CollectionView.Page list(@BeanParam Call call, @BeanParam ListParameters parameters) {
    return CollectionView.Page.of(
        lists
            .page(call.caller(), kind, parameters.of(call.domain()))
            .map(row -> CollectionView.of(call.domain(), row)));
  }

  @PUT
  @Path("{collection}")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "putCollection",
      summary = "Create or change a collection",
      description = "An absent field keeps its value, or gets the default in a new collection.")
  @APIResponse(
      responseCode = "200",
      description = "Changed",
      content = @Content(schema = @Schema(implementation = CollectionView.class)))
  @APIResponse(
      responseCode = "201",
      description = "Created",
      content = @Content(schema = @Schema(implementation = CollectionView.class)))
  public Response put(
      @BeanParam CollectionCall call,
      @BeanParam Preconditions preconditions,
      CollectionRequest request) {
    CollectionAddress address = call.address();
    Precondition precondition = preconditions.onSettings();
    return writes.run(
        call.facts().with(precondition),
        request,
        AuthorizationCheck.on(address, Capability.RECORD_MANAGE),
        () -> {
          UpsertResult<CollectionRow> change =
              collections.put(
                  call.caller(),
                  address,
                  request::applyTo,
                  ProtectedParts.wanted(request.protection()),
                  precondition);
          return Responses.json(
              change.created() ? 201 : 200, CollectionView.of(call.domain(), change.state()));
        });
  }

  @GET
  @Path("{collection}")
  @Operation(operationId = "getCollection", summary = "Show a collection and its counters")
  public CollectionView get(@BeanParam CollectionCall call) {
    return CollectionView.of(call.domain(), collections.get(call.caller(), call.address()));
  }

  @DELETE
  @Path("{collection}")
  @Extension(name = OpenApiRefusals.ALSO, value = "CONFLICT")
  @Operation(
      operationId = "deleteCollection",
      summary = "Delete a collection",
      description = "If it has records, the request fails with `CONFLICT`, unless `force` is true.")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "Deleted")
  public Response delete(
      @BeanParam CollectionCall call,
      @Parameter(description = "Also delete a collection with records. Needs the grant `admin`")
          @QueryParam("force")
          @DefaultValue("false")
          boolean force,
      @BeanParam DeletionParameters parameters) {
    CollectionAddress address = call.address();
    ContentDeletion deletion = parameters.toDeletion(force);
    return writes.run(
        call.facts().with(deletion.precondition()),
        new Deletion(force, deletion.through()),
        AuthorizationCheck.on(address, force ? Capability.ADMIN : Capability.RECORD_MANAGE),
        () -> {
          collections.delete(call.caller(), address, deletion);
          return Responses.NO_CONTENT;
        });
  }

  private record Deletion(boolean force, Long through) {}
}
