package io.restante.web.atomic;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.restante.engine.idempotency.StoredAnswer;
import io.restante.error.ErrorCode;
import io.restante.saga.SagaStatus;
import io.restante.topic.service.Purged;
import io.restante.transaction.atomic.AtomicResult;
import io.restante.web.error.Problem;
import io.restante.web.idempotency.Responses;
import io.restante.web.json.Json;
import io.restante.web.mailbox.SubmitView;
import io.restante.web.queue.EnqueueView;
import io.restante.web.queue.SettleView;
import io.restante.web.queue.administration.MessageView;
import io.restante.web.record.RecordView;
import io.restante.web.topic.PublishView;
import java.io.ByteArrayInputStream;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The results of the members, in the order of the request. A list without members is absent.
 *
 * @param alreadyProcessed true if an earlier command has done the work. Then {@code committedAt} is
 *     the time of that command
 */
@Schema(name = "CommandResult")
public record AtomicView(
    Instant committedAt,
    boolean alreadyProcessed,
    List<SettleView.Item> acks,
    List<RecordView.Written> records,
    List<SagaStatus> sagas,
    List<PublishView> events,
    List<EnqueueView> messages,
    List<SubmitView> envelopes,
    List<MessageView> messageChanges,
    List<Purged> purges) {
  static StoredAnswer render(AtomicResult result, String requestId) {
    if (result instanceof AtomicResult.Refused refused) {
      return Responses.json(refused.reason().code().status(), Refused.of(refused, requestId));
    }
    if (result instanceof AtomicResult.Repeated repeated) {
      return Responses.json(
          200,
          new AtomicView(
              repeated.committedAt(), true, null, null, null, null, null, null, null, null));
    }
    if (result instanceof AtomicResult.Handled handled) {
      ObjectNode receipt =
          (ObjectNode)
              Json.read(
                  new ByteArrayInputStream(handled.receipt().getBytes(UTF_8)), ObjectNode.class);
      return new StoredAnswer(200, Json.write(receipt.put("alreadyProcessed", true)));
    }
    return Responses.json(200, of((AtomicResult.Committed) result));
  }

  /** Returns the value for the record of an inbox. */
  static String receipt(AtomicResult.Committed result) {
    return new String(Json.write(of(result)), UTF_8);
  }

  private static AtomicView of(AtomicResult.Committed result) {
    return new AtomicView(
        result.committedAt(),
        false,
        views(result.acks(), state -> new SettleView.Item(state.name(), null)),
        views(result.records(), RecordView.Written::of),
        views(result.sagas(), Function.identity()),
        views(result.events(), PublishView::of),
        views(result.messages(), EnqueueView::of),
        views(result.envelopes(), SubmitView::of),
        views(result.messageChanges(), MessageView::of),
        views(result.purges(), Function.identity()));
  }

  /**
   * The problem document of a refused command.
   *
   * @param members all refusals that were found
   */
  public record Refused(@JsonUnwrapped Problem problem, List<Member> members) {
    static Refused of(AtomicResult.Refused result, String requestId) {
      Problem problem = Problem.of(result.reason(), requestId);
      return new Refused(
          result.isFinal() ? problem.withoutRetry() : problem,
          result.members().stream().map(Member::of).toList());
    }
  }

  /**
   * A refused member.
   *
   * @param member its place in the request, such as {@code messages[0]} or {@code inbox}
   */
  @Schema(name = "RefusedMember")
  public record Member(String member, ErrorCode code, String detail) {
    private static Member of(AtomicResult.Refusal refusal) {
      return new Member(refusal.member(), refusal.reason().code(), refusal.reason().getMessage());
    }
  }

  private static <T, V> List<V> views(List<T> results, Function<T, V> view) {
    return results.isEmpty() ? null : results.stream().map(view).toList();
  }
}
