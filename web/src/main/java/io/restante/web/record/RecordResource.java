package io.restante.web.record;

import io.restante.engine.idempotency.ReplayableRequest;
import io.restante.engine.idempotency.StoredAnswer;
import io.restante.engine.idempotency.WriteAnswer;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.resource.UpsertResult;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.record.StoredRecord;
import io.restante.record.WriteOptions;
import io.restante.record.service.RecordChange;
import io.restante.record.service.RecordService;
import io.restante.web.call.CollectionCall;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Idempotency;
import io.restante.web.idempotency.Responses;
import io.restante.web.json.RawJson;
import io.restante.web.request.BodyLimit;
import io.restante.web.request.Preconditions;
import io.restante.web.request.QueryNumbers;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.headers.Header;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes that read, list, write and delete records. */
@Path("/v1/domains/{domain}/collections/{collection}/records")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Records")
public class RecordResource {
  private static final int LIMIT = 2 << 20;

  @Inject private RecordService records;
  @Inject private Idempotency idempotency;

  /**
   * A record to write.
   *
   * @param value any JSON value
   * @param ttlSeconds the default is that of the collection
   */
  public record RecordRequest(
      @Schema(implementation = Object.class) RawJson value, Long ttlSeconds) {}

  @GET
  @Operation(
      operationId = "listRecords",
      summary = "List records without their values, in the order of their keys")
  public RecordView.Page list(
      @BeanParam CollectionCall call,
      @Parameter(description = "Only keys with this prefix") @QueryParam("prefix") @DefaultValue("")
          String prefix,
      @Parameter(description = "`nextCursor` of the previous page") @QueryParam("cursor")
          String cursor,
      @Parameter(description = "1 to 100. Default: 50") @QueryParam("limit") String limit) {
    RecordService.Query query =
        new RecordService.Query(
            call.address(), prefix, cursor, (int) QueryNumbers.parse("limit", limit, 50, 1, 100));
    return RecordView.Page.of(records.list(call.caller(), query));
  }

  @GET
  @Path("{key}")
  @Extension(name = OpenApiRefusals.ALSO, value = "STORAGE_DAMAGED")
  @Operation(operationId = "getRecord", summary = "Read a record")
  @APIResponse(
      responseCode = "200",
      description = "The record. The header `ETag` has its revision",
      headers =
          @Header(
              name = HttpHeaders.ETAG,
              description = "The revision, for `If-Match`",
              schema = @Schema(type = SchemaType.STRING)),
      content = @Content(schema = @Schema(implementation = RecordView.class)))
  public Response get(@BeanParam CollectionCall call, @PathParam("key") String key) {
    StoredRecord record =
        records
            .get(call.caller(), call.address().record(key))
            .orElseThrow(
                () ->
                    new RestanteException(
                        ErrorCode.NOT_FOUND, "The collection has no record with this key."));
    return Response.ok(RecordView.of(record)).tag(Long.toString(record.revision())).build();
  }

  @PUT
  @Path("{key}")
  @BodyLimit(LIMIT)
  @Consumes(MediaType.APPLICATION_JSON)
  @Extension(name = OpenApiRefusals.ALSO, value = "REVISION_CONFLICT RESOURCE_EXHAUSTED")
  @Operation(
      operationId = "putRecord",
      summary = "Create or replace a record",
      description = "Without `If-Match` or `If-None-Match`, the last write wins.")
  @APIResponse(
      responseCode = "200",
      description = "Replaced",
      content = @Content(schema = @Schema(implementation = RecordView.Written.class)))
  @APIResponse(
      responseCode = "201",
      description = "Created",
      content = @Content(schema = @Schema(implementation = RecordView.Written.class)))
  public CompletionStage<Response> put(
      @BeanParam CollectionCall call,
      @PathParam("key") String key,
      @BeanParam Preconditions preconditions,
      RecordRequest request) {
    return change(
        call.facts(),
        RecordChange.put(
            call.address().record(key),
            request.value() == null ? null : request.value().text(),
            new WriteOptions(preconditions.ifRevision(), request.ttlSeconds())),
        written -> Responses.json(written.created() ? 201 : 200, RecordView.Written.of(written)));
  }

  @DELETE
  @Path("{key}")
  @Extension(name = OpenApiRefusals.ALSO, value = "REVISION_CONFLICT")
  @Operation(operationId = "deleteRecord", summary = "Delete a record")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "Deleted, or there was no such record")
  public CompletionStage<Response> delete(
      @BeanParam CollectionCall call,
      @PathParam("key") String key,
      @BeanParam Preconditions preconditions) {
    return change(
        call.facts(),
        RecordChange.deletion(call.address().record(key), preconditions.ifRevision()),
        deleted -> Responses.NO_CONTENT);
  }

  private CompletionStage<Response> change(
      RequestFacts facts, RecordChange change, Function<UpsertResult<Long>, StoredAnswer> view) {
    WriteAnswer.Renderer<List<RequestDecision<UpsertResult<Long>>>> renderer =
        Responses.single(view, facts);
    return records
        .change(
            facts.caller(),
            change,
            idempotency.key(facts, change).map(key -> new ReplayableRequest<>(key, renderer)))
        .thenApply(answer -> Responses.ofSingle(answer, renderer));
  }
}
