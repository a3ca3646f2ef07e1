package io.restante.web.topic;

import io.restante.access.ratelimit.RateLimit;
import io.restante.engine.command.ItemOrder;
import io.restante.engine.idempotency.ReplayableRequest;
import io.restante.engine.idempotency.WriteAnswer;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ValidationFailedException;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.PublishReceipt;
import io.restante.topic.TopicAddress;
import io.restante.topic.service.TopicService;
import io.restante.web.call.Call;
import io.restante.web.call.TopicCall;
import io.restante.web.connection.SlowClients;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Idempotency;
import io.restante.web.idempotency.Responses;
import io.restante.web.json.JsonBodyReader;
import io.restante.web.request.BodyLimit;
import io.restante.web.request.BodyLimitFilter;
import io.restante.web.request.Limited;
import io.restante.web.request.RequestFacts;
import io.restante.web.topic.cloudevents.BinaryForm;
import io.restante.web.topic.cloudevents.CloudEvent;
import io.restante.web.topic.cloudevents.StructuredForm;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.NotSupportedException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/**
 * The route that publishes to one topic, as plain JSON or as CloudEvents. It responds after the
 * commit.
 */
@Path("/v1/domains/{domain}/topics/{topic}/events")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Events")
public class PublishResource {
  /** Enough for a body of 1 MiB, even if many of its characters are escaped. */
  private static final int SINGLE_LIMIT = SlowClients.USUAL_SEND;

  @Inject private TopicService topics;
  @Inject private Idempotency idempotency;
  @Inject private BatchPublisher batches;

  /** Accepts every media type, because the data of a CloudEvent in the binary form can have any. */
  @POST
  @Consumes(MediaType.WILDCARD)
  @BodyLimit(value = SINGLE_LIMIT, large = BodyLimit.Large.IF_THE_PATH_ALLOWS)
  @Limited(RateLimit.SUBMIT)
  @Extension(
      name = OpenApiRefusals.ALSO,
      value = "DISPATCH_PAUSED MESSAGE_ID_CONFLICT REVISION_CONFLICT RESOURCE_EXHAUSTED")
  @Operation(
      operationId = "publishEvent",
      summary = "Publish an event",
      description =
          "If the topic already has the same event, the status is 200 instead of 201. Safe to"
              + " repeat. With the header `ce-specversion`, the request is a CloudEvent in the"
              + " binary form: `ce-` headers are its attributes, and the body of any media type is"
              + " its data. A batch of CloudEvents is answered with 200 and a result for each.")
  @RequestBody(
      content = {
        @Content(
            mediaType = MediaType.APPLICATION_JSON,
            schema = @Schema(implementation = PublishRequest.class)),
        @Content(mediaType = CloudEvent.STRUCTURED, schema = @Schema(type = SchemaType.OBJECT)),
        @Content(
            mediaType = CloudEvent.BATCH,
            schema = @Schema(type = SchemaType.ARRAY, implementation = Object.class))
      })
  @APIResponse(
      responseCode = "201",
      description = "Published",
      content = @Content(schema = @Schema(implementation = PublishView.class)))
  @APIResponse(
      responseCode = "200",
      description = "Published by an earlier request, or the results of a batch of CloudEvents",
      content = @Content(schema = @Schema(oneOf = {PublishView.class, PublishView.Batch.class})))
  public CompletionStage<Response> publish(
      @BeanParam TopicCall call, InputStream body, @Context HttpHeaders headers) {
    TopicAddress address = call.address();
    MediaType type = headers.getMediaType();
    if (BinaryForm.isUsed(call.http())) {
      return publishCloudEvent(call.facts(), BinaryForm.read(call.http(), body).toEvent(address));
    }
    if (is(type, CloudEvent.STRUCTURED)) {
      return publishCloudEvent(
          call.facts(),
          JsonBodyReader.read(body, type, StructuredForm.class).read().toEvent(address));
    }
    if (!is(type, MediaType.APPLICATION_JSON)) {
      throw new NotSupportedException();
    }
    PublishRequest request = readPlain(body, type, call);
    request.requireNoTopic();
    return publishOne(call.facts(), request, request.toEvent(address));
  }

  /** Has its own limit for the body. In OpenAPI, it is a part of {@link #publish}. */
  @POST
  @Consumes(CloudEvent.BATCH)
  @BodyLimit(value = BatchPublisher.BODY_LIMIT, large = BodyLimit.Large.IN_A_BATCH)
  @Limited(RateLimit.SUBMIT)
  @Operation(hidden = true)
  public CompletionStage<Response> publishBatch(
      @BeanParam TopicCall call, InputStream body, @Context HttpHeaders headers) {
    if (!is(headers.getMediaType(), CloudEvent.BATCH)) {
      // JAX-RS also selects this method if the media type is absent or has a wildcard.
      return publish(call, BodyLimitFilter.limit(body, SINGLE_LIMIT), headers);
    }
    StructuredForm.Batch request =
        JsonBodyReader.read(body, headers.getMediaType(), StructuredForm.Batch.class);
    List<RequestDecision<OutgoingEvent>> events = request.toEvents(call.address());
    return batches.publish(
        call.facts(),
        request,
        events,
        item -> events.get(item).refusal() == null ? events.get(item).result().eventId() : null);
  }

  private static boolean is(MediaType type, String name) {
    return type != null && name.equalsIgnoreCase(type.getType() + "/" + type.getSubtype());
  }

  /** The content of a CloudEvent, which is the same in both forms and on all nodes. */
  private record Canonical(String type, String key, Map<String, String> headers, String payload) {}

  private CompletionStage<Response> publishCloudEvent(RequestFacts facts, OutgoingEvent event) {
    return publishOne(
        facts,
        new Canonical(event.type(), event.key(), new TreeMap<>(event.headers()), event.payload()),
        event);
  }

  private CompletionStage<Response> publishOne(
      RequestFacts facts, Record request, OutgoingEvent event) {
    WriteAnswer.Renderer<List<RequestDecision<PublishReceipt>>> renderer =
        Responses.single(
            receipt -> Responses.json(PublishView.status(receipt), PublishView.of(receipt)), facts);
    return topics
        .publish(
            facts.caller(),
            List.of(RequestDecision.of(event)),
            ItemOrder.NONE,
            idempotency.key(facts, request).map(key -> new ReplayableRequest<>(key, renderer)))
        .thenApply(answer -> Responses.ofSingle(answer, renderer));
  }

  /**
   * Reads a plain event. If it looks like a CloudEvent, the refusal says what the request lacks.
   */
  private static PublishRequest readPlain(InputStream body, MediaType type, Call call) {
    try {
      return JsonBodyReader.read(body, type, PublishRequest.class);
    } catch (ValidationFailedException refusal) {
      if (call.header("ce-id") != null) {
        throw new ValidationFailedException(
            "ce-specversion", "is required for a CloudEvent. Send 1.0");
      }
      if (List.of("specversion", "id", "source").contains(refusal.field())) {
        throw new ValidationFailedException(
            refusal.field(),
            refusal.rule() + ". For a CloudEvent, send Content-Type: " + CloudEvent.STRUCTURED);
      }
      throw refusal;
    }
  }
}
