package io.restante.web.admin;

import io.restante.access.Caller;
import io.restante.access.ratelimit.RateLimit;
import io.restante.access.service.AuthorizationCheck;
import io.restante.engine.consistency.ConsistencyCheck;
import io.restante.engine.consistency.ConsistencyTransaction;
import io.restante.engine.consistency.CountStore;
import io.restante.engine.consistency.CounterRepair;
import io.restante.engine.consistency.ResourceTotals;
import io.restante.engine.resource.CursorCodec;
import io.restante.engine.resource.ResourceKind;
import io.restante.identifier.Identifiers;
import io.restante.mailbox.administration.MailboxTotals;
import io.restante.queue.administration.QueueTotals;
import io.restante.record.store.CollectionTotals;
import io.restante.topic.administration.TopicTotals;
import io.restante.topic.group.administration.GroupTotals;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.Limited;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes that compare the counters of resources with their rows, and repair inconsistent ones. */
@Path("/v1/admin/check")
@ApplicationScoped
@Limited(RateLimit.ADMINISTRATION)
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@Tag(name = "Administration")
public class CheckResource {
  @Inject private ConsistencyCheck check;
  @Inject private ConsistencyTransaction transaction;
  @Inject private CountStore<MailboxTotals> mailboxes;
  @Inject private CountStore<QueueTotals> queues;
  @Inject private CountStore<TopicTotals> topics;
  @Inject private CountStore<GroupTotals> groups;
  @Inject private CountStore<CollectionTotals> collections;
  @Inject private CursorCodec cursors;
  @Inject private Writes writes;

  @POST
  @Extension(name = OpenApiRefusals.ALSO, value = "CURSOR_INVALID CURSOR_EXPIRED")
  @Operation(
      operationId = "checkCounters",
      summary = "Check the counters of resources",
      description =
          "Compares the counters of at most 100 resources of one kind with their rows."
              + " Continue with `nextCursor`. An inconsistent one accepts no writes until it is"
              + " repaired.")
  @APIResponse(
      responseCode = "200",
      description = "The resources that need a repair",
      content = @Content(schema = @Schema(implementation = CheckResult.class)))
  public Response check(CheckRequest request, @Context HttpServletRequest http) {
    return switch (request.kind()) {
      case MAILBOX -> check(http, request, mailboxes, CheckView::of);
      case QUEUE -> check(http, request, queues, QueueCheckView::of);
      case TOPIC -> check(http, request, topics);
      case GROUP -> check(http, request, groups);
      case COLLECTION -> check(http, request, collections);
      case SAGA, SCHEDULE -> throw new IllegalStateException("This kind has no counters.");
    };
  }

  @POST
  @Path("repair")
  @Extension(name = OpenApiRefusals.ALSO, value = "NOT_FOUND")
  @Operation(
      operationId = "repairCounters",
      summary = "Repair the counters of a resource",
      description =
          "Sets the counters to the totals of the stored rows. Then the resource accepts writes"
              + " again. Never lowers the next sequence. Safe to repeat.")
  @APIResponse(
      responseCode = "200",
      description = "The counters before and after the repair",
      content =
          @Content(
              schema =
                  @Schema(
                      oneOf = {
                        CheckView.Repaired.class,
                        QueueCheckView.Repaired.class,
                        TotalsCheckView.Repaired.class
                      })))
  public Response repair(CheckRequest.Repair request, @Context HttpServletRequest http) {
    return switch (request.kind()) {
      case MAILBOX -> repair(http, request, mailboxes, CheckView.Repaired::of);
      case QUEUE -> repair(http, request, queues, QueueCheckView.Repaired::of);
      case TOPIC -> repair(http, request, topics);
      case GROUP -> repair(http, request, groups);
      case COLLECTION -> repair(http, request, collections);
      case SAGA, SCHEDULE -> throw new IllegalStateException("This kind has no counters.");
    };
  }

  private <F extends ResourceTotals<F>> Response check(
      HttpServletRequest http, CheckRequest request, CountStore<F> resources) {
    return check(
        http,
        request,
        resources,
        (batch, next) -> TotalsCheckView.of(resources.kind(), batch, next));
  }

  private <F extends ResourceTotals<F>> Response check(
      HttpServletRequest http,
      CheckRequest request,
      CountStore<F> resources,
      BiFunction<ConsistencyCheck.Batch<F>, String, Record> view) {
    RequestFacts facts = RequestFacts.of(http);
    ResourceKind kind = resources.kind();
    return writes.runInBatches(
        facts,
        request,
        AuthorizationCheck.administrator(kind.label() + ".check"),
        () ->
            check.run(
                resources, request.domainOrAll(), request.names(), after(request, facts.caller())),
        batch -> {
          transaction.recordCheck(
              facts.caller(), kind, request.domainOrAll(), request.pattern().text());
          String next = cursors.encrypt(request.resource(), batch.position());
          return Responses.json(200, view.apply(batch, next));
        });
  }

  private <F extends ResourceTotals<F>> Response repair(
      HttpServletRequest http, CheckRequest.Repair request, CountStore<F> resources) {
    return repair(
        http, request, resources, done -> TotalsCheckView.Repaired.of(resources.kind(), done));
  }

  private <F extends ResourceTotals<F>> Response repair(
      HttpServletRequest http,
      CheckRequest.Repair request,
      CountStore<F> resources,
      Function<CounterRepair<F>, Record> view) {
    RequestFacts facts = RequestFacts.of(http);
    return writes.run(
        facts,
        request,
        AuthorizationCheck.administrator(resources.kind().label() + ".repair"),
        () ->
            Responses.json(
                200,
                view.apply(
                    transaction.repair(
                        facts.caller(), resources, request.domain(), request.name()))));
  }

  private long after(CheckRequest request, Caller caller) {
    if (request.domainOrAll() != null) {
      Identifiers.require("domain", request.domain());
    }
    String cursor = request.cursor();
    return cursor == null ? 0 : cursors.decrypt(request.resource(), cursor, caller);
  }
}
