package io.restante.client.request;

import io.restante.client.json.JsonObject;
import io.restante.error.Ranges;
import io.restante.mailbox.Acknowledgements;
import io.restante.mailbox.MailboxSettings;
import io.restante.mailbox.Retention;
import io.restante.queue.OnExpiry;
import io.restante.queue.ParkedHead;
import io.restante.queue.QueueOrdering;
import io.restante.queue.QueuePolicy;
import io.restante.queue.RetryJitter;
import io.restante.queue.RetryPolicy;
import io.restante.topic.EventFilter;
import io.restante.topic.GroupSettings;
import io.restante.topic.GroupStart;
import io.restante.topic.ParkedEvent;
import io.restante.topic.TopicSettings;
import io.restante.topic.WhenFull;
import java.util.Objects;
import java.util.stream.Collectors;

/** The JSON forms of the settings of resources. */
final class SettingsJson {
  private SettingsJson() {}

  static JsonObject json(QueuePolicy policy) {
    return JsonObject.EMPTY
        .with("maxAttempts", policy.maxAttempts())
        .with("maxStoredMessages", policy.maxStoredMessages())
        .with("maxStoredBytes", policy.maxStoredBytes())
        .with("maxInFlightMessages", policy.maxInFlightMessages())
        .with("maxInFlightBytes", policy.maxInFlightBytes())
        .with("maxLeaseSeconds", policy.maxLeaseSeconds())
        .with("retryBaseMillis", policy.retryBaseMillis())
        .with("retryMaxMillis", policy.retryMaxMillis())
        .with("retryFactor", policy.retryFactor())
        .with("retryJitter", policy.retryJitter())
        .with("maxDeadLetterMessages", policy.maxDeadLetterMessages())
        .with("maxDeadLetterBytes", policy.maxDeadLetterBytes())
        .with("ordering", policy.ordering())
        .with("parkedHead", policy.parkedHead())
        .with("payloadLimitBytes", policy.payloadLimitBytes())
        .with("maxInFlightPerKey", policy.maxInFlightPerKey())
        .with("maxLeasesPerSecond", policy.maxLeasesPerSecond())
        .with("defaultTtlSeconds", policy.defaultTtlSeconds())
        .with("onExpiry", policy.onExpiry())
        .with("deadLetterQueue", policy.deadLetterQueue())
        .with("expiryQueue", policy.expiryQueue())
        .with("maxReplaceDelaySeconds", policy.maxReplaceDelaySeconds())
        .with("lastValue", policy.lastValue())
        .with("maxMoves", policy.maxMoves())
        .with("messageGroups", policy.messageGroups());
  }

  static JsonObject json(TopicSettings settings) {
    return JsonObject.EMPTY
        .with("maxEvents", settings.maxEvents())
        .with("maxBytes", settings.maxBytes())
        .with("payloadLimitBytes", settings.payloadLimitBytes())
        .with("whenFull", settings.whenFull())
        .with("retainSeconds", settings.retainSeconds())
        .with("pinSeconds", settings.pinSeconds())
        .with("maxGroups", settings.maxGroups())
        .with("latestPerKey", settings.latestPerKey())
        .with("filterHeaders", settings.filterHeaders());
  }

  static JsonObject json(MailboxSettings settings) {
    return JsonObject.EMPTY
        .with("retention", settings.retention())
        .with("defaultTtlSeconds", settings.defaultTtlSeconds())
        .with("maxPendingCount", settings.maxPendingCount())
        .with("maxPendingBytes", settings.maxPendingBytes())
        .with("maxPendingCountPerSender", settings.maxPendingCountPerSender())
        .with("maxPendingBytesPerSender", settings.maxPendingBytesPerSender())
        .with("maxEnvelopeBytes", settings.maxEnvelopeBytes())
        .with("acknowledgements", settings.acknowledgements())
        .with("encrypted", settings.encrypted());
  }

  static JsonObject json(GroupSettings settings) {
    return JsonObject.EMPTY
        .with("filter", json(settings.filter()))
        .with("ordering", settings.ordering())
        .with("parkedHead", settings.parkedHead())
        .with("maxWindow", settings.maxWindow())
        .with("maxDeadLetters", settings.maxDeadLetters())
        .with("maxAttempts", settings.maxAttempts())
        .with("maxLeaseSeconds", settings.maxLeaseSeconds())
        .with("retryBaseMillis", settings.retry().baseMillis())
        .with("retryMaxMillis", settings.retry().maxMillis())
        .with("retryFactor", settings.retry().factor())
        .with("retryJitter", settings.retry().jitter())
        .with("deadLetterQueue", settings.deadLetterQueue());
  }

  private static JsonObject json(EventFilter filter) {
    return JsonObject.of("types", filter.types())
        .with("keys", filter.keys())
        .with("headers", filter.headers())
        .with("selector", filter.selector());
  }

  /** Returns a string for either end of the topic, and otherwise an object. */
  static Object place(GroupStart start) {
    JsonObject place =
        JsonObject.of("after", start.after())
            .with("time", start.time())
            .with("group", start.group());
    if (place.names().isEmpty()) {
      return start.atEnd() ? "END" : "BEGINNING";
    }
    return place;
  }

  static QueuePolicy queue(JsonObject json) {
    return Ranges.unchecked(
        () ->
            new QueuePolicy(
                json.integer("maxAttempts"),
                json.number("maxStoredMessages"),
                json.number("maxStoredBytes"),
                json.number("maxInFlightMessages"),
                json.number("maxInFlightBytes"),
                json.integer("maxLeaseSeconds"),
                json.number("retryBaseMillis"),
                json.number("retryMaxMillis"),
                json.decimal("retryFactor"),
                json.constant("retryJitter", RetryJitter.class),
                json.number("maxDeadLetterMessages"),
                json.number("maxDeadLetterBytes"),
                json.constant("ordering", QueueOrdering.class),
                json.constant("parkedHead", ParkedHead.class),
                json.integer("payloadLimitBytes"),
                unlessZero(json.integer("maxInFlightPerKey")),
                unlessZero(json.decimal("maxLeasesPerSecond")),
                unlessZero(json.number("defaultTtlSeconds")),
                unless(OnExpiry.DELETE, json.constant("onExpiry", OnExpiry.class)),
                unless("", json.text("deadLetterQueue")),
                unless("", json.text("expiryQueue")),
                unlessZero(json.number("maxReplaceDelaySeconds")),
                unless(false, json.flag("lastValue")),
                unlessZero(json.integer("maxMoves")),
                unless(false, json.flag("messageGroups"))));
  }

  /** A setting that is off becomes null, so that a request to an earlier server leaves it out. */
  private static <T> T unless(T off, T value) {
    return off.equals(value) ? null : value;
  }

  private static <T extends Number> T unlessZero(T limit) {
    return limit == null || limit.doubleValue() == 0 ? null : limit;
  }

  static TopicSettings topic(JsonObject json) {
    return Ranges.unchecked(
        () ->
            new TopicSettings(
                json.number("maxEvents"),
                json.number("maxBytes"),
                json.integer("payloadLimitBytes"),
                json.constant("whenFull", WhenFull.class),
                json.number("retainSeconds"),
                json.number("pinSeconds"),
                json.integer("maxGroups"),
                json.flag("latestPerKey"),
                json.texts("filterHeaders")));
  }

  static MailboxSettings mailbox(JsonObject json) {
    return Ranges.unchecked(
        () ->
            new MailboxSettings(
                json.constant("retention", Retention.class),
                json.number("defaultTtlSeconds"),
                json.number("maxPendingCount"),
                json.number("maxPendingBytes"),
                json.integer("maxEnvelopeBytes"),
                json.constant("acknowledgements", Acknowledgements.class),
                json.flag("encrypted"),
                unlessZero(json.number("maxPendingCountPerSender")),
                unlessZero(json.number("maxPendingBytesPerSender"))));
  }

  static GroupSettings group(JsonObject json) {
    return Ranges.unchecked(
        () ->
            new GroupSettings(
                json.object("filter", SettingsJson::filter),
                json.constant("ordering", QueueOrdering.class),
                json.constant("parkedHead", ParkedEvent.class),
                json.integer("maxWindow"),
                json.integer("maxDeadLetters"),
                json.integer("maxAttempts"),
                json.integer("maxLeaseSeconds"),
                new RetryPolicy(
                    json.number("retryBaseMillis"),
                    json.number("retryMaxMillis"),
                    json.decimal("retryFactor"),
                    json.constant("retryJitter", RetryJitter.class)),
                unless("", json.text("deadLetterQueue"))));
  }

  private static EventFilter filter(JsonObject json) {
    JsonObject headers = Objects.requireNonNullElse(json.object("headers"), JsonObject.EMPTY);
    return new EventFilter(
        json.texts("types"),
        json.texts("keys"),
        headers.names().stream().collect(Collectors.toMap(name -> name, headers::texts)),
        json.text("selector"));
  }
}
