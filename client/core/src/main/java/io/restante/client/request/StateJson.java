package io.restante.client.request;

import io.restante.access.Protection;
import io.restante.client.json.JsonObject;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.MailboxState;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueueBacklog;
import io.restante.queue.QueueCounters;
import io.restante.queue.QueueState;
import io.restante.record.StoredRecord;
import io.restante.topic.EventStatus;
import io.restante.topic.GroupAddress;
import io.restante.topic.GroupState;
import io.restante.topic.Idle;
import io.restante.topic.NeededBy;
import io.restante.topic.TopicAddress;
import io.restante.topic.TopicState;
import java.util.Objects;

/** Reads the states of resources. */
final class StateJson {
  private StateJson() {}

  static QueueState queue(JsonObject json) {
    return new QueueState(
        new QueueAddress(json.text("domain"), json.text("queue")),
        SettingsJson.queue(json),
        json.flag("paused"),
        json.flag("inconsistent"),
        counters(json),
        json.instant("createdAt"),
        new QueueBacklog(
            json.number("readyMessages"),
            json.number("scheduledMessages"),
            json.number("oldestSeconds"),
            json.number("pendingDeadLetterMessages")),
        protection(json),
        Objects.requireNonNullElse(json.number("expiredMessages"), 0L));
  }

  static TopicState topic(JsonObject json) {
    return new TopicState(
        new TopicAddress(json.text("domain"), json.text("topic")),
        SettingsJson.topic(json),
        json.flag("paused"),
        json.flag("inconsistent"),
        json.number("generation"),
        json.number("firstPosition"),
        json.number("lastPosition"),
        json.number("storedEvents"),
        json.number("storedBytes"),
        json.number("latestEvents"),
        json.number("latestBytes"),
        json.number("groups"),
        json.object("neededBy", StateJson::neededBy),
        json.instant("createdAt"),
        protection(json));
  }

  static MailboxState mailbox(JsonObject json) {
    return new MailboxState(
        new MailboxAddress(json.text("domain"), json.text("mailbox")),
        SettingsJson.mailbox(json),
        json.number("pendingCount"),
        json.number("pendingBytes"),
        json.number("quarantinedCount"),
        json.instant("createdAt"),
        Objects.requireNonNullElse(json.number("expiredCount"), 0L),
        json.instant("receiverSeenAt"));
  }

  static GroupState group(JsonObject json) {
    return new GroupState(
        new GroupAddress(
            new TopicAddress(json.text("domain"), json.text("topic")), json.text("group")),
        SettingsJson.group(json),
        json.flag("paused"),
        json.flag("inconsistent"),
        json.number("generation"),
        json.number("checkpoint"),
        json.number("issued"),
        json.number("unfinished"),
        json.number("deadLetters"),
        json.object("lag", StateJson::lag),
        json.object("idle", StateJson::idle),
        json.instant("createdAt"),
        json.integer("neededBytes"));
  }

  static EventStatus eventStatus(JsonObject json) {
    return new EventStatus(
        json.number("position"),
        json.constant("state", EventStatus.EventState.class),
        json.text("holder"),
        json.instant("until"),
        json.number("behind"));
  }

  static StoredRecord record(JsonObject json) {
    return new StoredRecord(
        json.text("key"),
        json.number("revision"),
        json.instant("updatedAt"),
        json.instant("expiresAt"),
        json.json("value"),
        json.object("redacted", ItemJson::protection));
  }

  private static Protection protection(JsonObject json) {
    return json.has("protected") ? json.object("protected", ItemJson::protection) : Protection.NONE;
  }

  private static QueueCounters counters(JsonObject json) {
    return new QueueCounters(
        json.number("storedMessages"),
        json.number("storedBytes"),
        json.number("inFlightMessages"),
        json.number("inFlightBytes"),
        json.number("deadLetterMessages"),
        json.number("deadLetterBytes"));
  }

  private static NeededBy neededBy(JsonObject json) {
    return new NeededBy(json.text("group"), json.instant("since"));
  }

  private static GroupState.Lag lag(JsonObject json) {
    return new GroupState.Lag(json.number("events"), json.number("bytes"), json.number("seconds"));
  }

  private static Idle idle(JsonObject json) {
    return new Idle(
        json.constant("why", Idle.Why.class),
        json.number("position"),
        json.text("key"),
        json.text("holder"),
        json.instant("until"));
  }
}
