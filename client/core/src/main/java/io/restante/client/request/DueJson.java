package io.restante.client.request;

import io.restante.client.json.JsonObject;
import io.restante.due.SendItem;
import io.restante.due.SendRefusal;
import io.restante.error.ErrorCode;
import io.restante.error.Ranges;
import io.restante.saga.SagaChange;
import io.restante.saga.SagaDetails;
import io.restante.saga.SagaState;
import io.restante.saga.SagaStatus;
import io.restante.schedule.Occurrence;
import io.restante.schedule.ScheduleChange;
import io.restante.schedule.ScheduleDetails;
import io.restante.schedule.SchedulePlan;
import io.restante.schedule.SchedulePolicy;
import io.restante.schedule.ScheduleState;
import java.time.OffsetDateTime;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** The JSON forms of schedules and sagas, and of the items that they send. */
final class DueJson {
  private DueJson() {}

  static JsonObject json(ScheduleChange change) {
    SchedulePlan plan = change.plan();
    JsonObject policy = change.policy() == null ? JsonObject.EMPTY : json(change.policy());
    return (plan.type() == null ? policy : policy.with(field(plan.type()), plan.expression()))
        .with("timeZone", plan.timeZone())
        .with("from", plan.from())
        .with("until", plan.until())
        .with("send", json(change.send()));
  }

  static JsonObject json(SagaChange change) {
    return data(change.data())
        .with("steps", change.steps().stream().map(DueJson::json).toList())
        .with("deadline", change.deadline() == null ? null : json(change.deadline()));
  }

  private static JsonObject json(SchedulePolicy policy) {
    return JsonObject.EMPTY
        .with("catchUp", policy.catchUp())
        .with("graceSeconds", policy.graceSeconds())
        .with("ttlSeconds", policy.ttlSeconds())
        .with("spreadSeconds", policy.spreadSeconds())
        .with("overlap", policy.overlap());
  }

  private static JsonObject json(SagaChange.Step step) {
    return JsonObject.EMPTY.with("step", step.step()).with("undo", json(step.undo()));
  }

  private static JsonObject json(SagaChange.Deadline deadline) {
    return JsonObject.EMPTY
        .with("at", deadline.at())
        .with("send", json(deadline.send()))
        .with("cancel", deadline.cancel());
  }

  /** Returns null if there is no item. */
  private static JsonObject json(SendItem item) {
    if (item instanceof SendItem.ToQueue message) {
      return JsonObject.of("queue", message.queue())
          .withJson("payload", message.payload())
          .with("contentType", message.contentType())
          .with("headers", message.headers())
          .with("orderingKey", message.orderingKey())
          .with("priority", message.subqueue().priorityUnlessPlain())
          .with("fairnessKey", message.subqueue().fairnessKey());
    }
    if (item instanceof SendItem.ToTopic event) {
      return JsonObject.of("topic", event.topic())
          .with("type", event.type())
          .with("key", event.key())
          .withJson("payload", event.payload())
          .with("contentType", event.contentType())
          .with("headers", event.headers())
          .with("schemaVersion", event.details().schemaVersion())
          .with("correlationId", event.details().correlationId())
          .with("causationId", event.details().causationId());
    }
    if (item instanceof SendItem.ToMailbox envelope) {
      return JsonObject.of("mailbox", envelope.mailbox())
          .with("body", envelope.body())
          .with("protocolVersion", envelope.protocolVersion())
          .with("contentType", envelope.contentType())
          .with("ttlSeconds", envelope.ttlSeconds())
          .with("acknowledgeTo", envelope.acknowledgeTo())
          .with("wake", envelope.wake());
    }
    return null;
  }

  static JsonObject data(String json) {
    return JsonObject.EMPTY.withJson("data", json);
  }

  static ScheduleDetails schedule(JsonObject json) {
    return new ScheduleDetails(
        json.text("schedule"),
        json.number("revision"),
        json.constant("state", ScheduleState.class),
        plan(json),
        policy(json),
        target(json.object("send")),
        json.text("runsAs"),
        json.object("pause", DueJson::pause),
        json.object("refusal", DueJson::refusal),
        json.objects("next", DueJson::occurrence));
  }

  static Occurrence occurrence(JsonObject json) {
    return new Occurrence(
        OffsetDateTime.parse(json.text(json.has("local") ? "local" : "dueAt")),
        json.text("messageId"),
        json.flag("moved"));
  }

  static SagaStatus sagaStatus(JsonObject json) {
    return new SagaStatus(
        json.text("saga"),
        json.number("revision"),
        json.constant("state", SagaState.class),
        json.instant("changedAt"),
        json.object("refusal", DueJson::refusal));
  }

  static SagaDetails saga(JsonObject json) {
    JsonObject deadline = Objects.requireNonNullElse(json.object("deadline"), JsonObject.EMPTY);
    return new SagaDetails(
        sagaStatus(json),
        json.json("data"),
        json.objects("steps", DueJson::step),
        deadline.instant("at"),
        deadline.flag("cancel"));
  }

  /** Returns a plan without type and expression if its type is newer than this client. */
  private static SchedulePlan plan(JsonObject json) {
    SchedulePlan.Type type =
        Stream.of(SchedulePlan.Type.values())
            .filter(each -> json.has(field(each)))
            .findFirst()
            .orElse(null);
    return new SchedulePlan(
        type,
        type == null ? null : json.text(field(type)),
        json.text("timeZone"),
        json.instant("from"),
        json.instant("until"));
  }

  private static String field(SchedulePlan.Type type) {
    return type.name().toLowerCase(Locale.ROOT);
  }

  /** Returns null if the kind of the target is newer than this client. */
  private static String target(JsonObject send) {
    if (send.has("queue")) {
      return "queues/" + send.text("queue");
    }
    if (send.has("topic")) {
      return "topics/" + send.text("topic");
    }
    return send.has("mailbox") ? "mailboxes/" + send.text("mailbox") : null;
  }

  private static SchedulePolicy policy(JsonObject json) {
    return Ranges.unchecked(
        () ->
            new SchedulePolicy(
                json.integer("catchUp"),
                json.integer("graceSeconds"),
                json.integer("ttlSeconds"),
                json.integer("spreadSeconds"),
                json.constant("overlap", SchedulePolicy.Overlap.class)));
  }

  private static ScheduleDetails.Pause pause(JsonObject json) {
    return new ScheduleDetails.Pause(json.instant("since"), json.text("by"), json.text("note"));
  }

  private static SendRefusal refusal(JsonObject json) {
    return new SendRefusal(json.constant("code", ErrorCode.class), json.instant("since"));
  }

  private static SagaDetails.RecordedStep step(JsonObject json) {
    return new SagaDetails.RecordedStep(
        json.integer("number"), json.text("step"), json.instant("recordedAt"));
  }
}
