package io.restante.ctl.definition;

import io.restante.access.Protection;
import io.restante.client.json.JsonObject;
import io.restante.ctl.terminal.Json;
import io.restante.error.ValidationFailedException;
import io.restante.mailbox.MailboxSettings;
import io.restante.queue.OnExpiry;
import io.restante.queue.QueuePolicy;
import io.restante.queue.RetryPolicy;
import io.restante.schedule.SchedulePolicy;
import io.restante.topic.EventFilter;
import io.restante.topic.GroupSettings;
import io.restante.topic.TopicSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Checks the settings that a thing would have. The records of the API have the rules of the server,
 * so a wrong value is found before the first change.
 */
final class Ranges {
  private final JsonObject values;

  private Ranges(JsonObject values) {
    this.values = values;
  }

  /**
   * @param present null if the thing does not exist
   * @throws ValidationFailedException if the server would refuse the settings
   */
  static void check(Definition wanted, ExistingResource present) {
    Map<String, Object> merged = new HashMap<>(present == null ? Map.of() : present.settings());
    // The server drops this field itself if the retention changes.
    merged.remove("defaultTtlSeconds");
    // An expiryQueue changes this field.
    merged.remove("onExpiry");
    // An ordering ends this field if it is the default of JMS, which only the server knows.
    merged.remove("messageGroups");
    merged.putAll(wanted.settings());
    merged.remove("send");
    Ranges ranges = new Ranges(Json.object(merged));
    ranges.values.object("protected", p -> new Protection(p.texts("fields"), p.texts("headers")));
    switch (wanted.address().kind()) {
      case QUEUE -> ranges.queue(wanted.address().name());
      case MAILBOX -> ranges.mailbox();
      case TOPIC -> ranges.topic();
      case GROUP -> ranges.group();
      case COLLECTION -> ranges.collection();
      case SCHEDULE -> ranges.schedule();
      case PRINCIPAL -> ranges.principal();
      default -> {}
    }
  }

  private void queue(String name) {
    for (String setting : List.of("deadLetterQueue", "expiryQueue")) {
      if (name.equals(values.text(setting))) {
        throw new ValidationFailedException(
            setting, "must be another queue, and not this queue itself");
      }
    }
    QueuePolicy usual = QueuePolicy.DEFAULT;
    RetryPolicy retry = retry();
    var unused =
        new QueuePolicy(
            small("maxAttempts", usual.maxAttempts()),
            large("maxStoredMessages", usual.maxStoredMessages()),
            large("maxStoredBytes", usual.maxStoredBytes()),
            large("maxInFlightMessages", usual.maxInFlightMessages()),
            large("maxInFlightBytes", usual.maxInFlightBytes()),
            small("maxLeaseSeconds", usual.maxLeaseSeconds()),
            retry.baseMillis(),
            retry.maxMillis(),
            retry.factor(),
            retry.jitter(),
            values.number("maxDeadLetterMessages"),
            values.number("maxDeadLetterBytes"),
            word("ordering", usual.ordering()),
            word("parkedHead", usual.parkedHead()),
            small("payloadLimitBytes", usual.payloadLimitBytes()),
            values.integer("maxInFlightPerKey"),
            values.decimal("maxLeasesPerSecond"),
            values.number("defaultTtlSeconds"),
            values.constant("onExpiry", OnExpiry.class),
            values.text("deadLetterQueue"),
            values.text("expiryQueue"),
            values.number("maxReplaceDelaySeconds"),
            values.flag("lastValue"),
            values.integer("maxMoves"),
            values.flag("messageGroups"));
  }

  private void mailbox() {
    MailboxSettings usual = MailboxSettings.defaults();
    var unused =
        new MailboxSettings(
            word("retention", usual.retention()),
            values.number("defaultTtlSeconds"),
            large("maxPendingCount", usual.maxPendingCount()),
            large("maxPendingBytes", usual.maxPendingBytes()),
            small("maxEnvelopeBytes", usual.maxEnvelopeBytes()),
            usual.acknowledgements(),
            usual.encrypted(),
            values.number("maxPendingCountPerSender"),
            values.number("maxPendingBytesPerSender"));
    // An installation may narrow this range.
    within("defaultTtlSeconds", 1, Duration.ofDays(30).toSeconds());
  }

  private void topic() {
    TopicSettings usual = TopicSettings.DEFAULT;
    var unused =
        new TopicSettings(
            large("maxEvents", usual.maxEvents()),
            large("maxBytes", usual.maxBytes()),
            small("payloadLimitBytes", usual.payloadLimitBytes()),
            usual.whenFull(),
            large("retainSeconds", usual.retainSeconds()),
            large("pinSeconds", usual.pinSeconds()),
            small("maxGroups", usual.maxGroups()),
            usual.latestPerKey(),
            values.texts("filterHeaders"));
  }

  private void group() {
    GroupSettings usual = GroupSettings.DEFAULT;
    JsonObject filter = Objects.requireNonNullElse(values.object("filter"), JsonObject.EMPTY);
    JsonObject headers = Objects.requireNonNullElse(filter.object("headers"), JsonObject.EMPTY);
    var unused =
        new GroupSettings(
            new EventFilter(
                filter.texts("types"),
                filter.texts("keys"),
                headers.names().stream().collect(Collectors.toMap(name -> name, headers::texts)),
                null),
            word("ordering", usual.ordering()),
            word("parkedHead", usual.parkedHead()),
            small("maxWindow", usual.maxWindow()),
            small("maxDeadLetters", usual.maxDeadLetters()),
            small("maxAttempts", usual.maxAttempts()),
            small("maxLeaseSeconds", usual.maxLeaseSeconds()),
            retry(),
            values.text("deadLetterQueue"));
  }

  private void collection() {
    within("maxRecords", 1, Long.MAX_VALUE);
    within("maxRecordBytes", 1, 1 << 20);
    within("maxBytes", small("maxRecordBytes", 64 << 10), Long.MAX_VALUE);
    within("ttlSeconds", 1, Duration.ofDays(3_650).toSeconds());
  }

  private void schedule() {
    SchedulePolicy usual = SchedulePolicy.DEFAULT;
    var unused =
        new SchedulePolicy(
            small("catchUp", usual.catchUp()),
            small("graceSeconds", usual.graceSeconds()),
            small("ttlSeconds", usual.ttlSeconds()),
            small("spreadSeconds", usual.spreadSeconds()),
            usual.overlap());
  }

  private void principal() {
    if (values.has("subject") && !values.text("subject").matches("(?s).{1,255}")) {
      throw new ValidationFailedException("subject", "must have 1 to 255 characters");
    }
  }

  private RetryPolicy retry() {
    RetryPolicy usual = RetryPolicy.DEFAULT;
    return new RetryPolicy(
        large("retryBaseMillis", usual.baseMillis()),
        large("retryMaxMillis", usual.maxMillis()),
        values.has("retryFactor") ? values.decimal("retryFactor") : usual.factor(),
        usual.jitter());
  }

  private void within(String field, long lowest, long highest) {
    long value = large(field, lowest);
    if (value < lowest || value > highest) {
      throw new ValidationFailedException(
          field,
          "must be "
              + (highest == Long.MAX_VALUE ? "at least " + lowest : lowest + " to " + highest));
    }
  }

  private long large(String field, long usual) {
    return values.has(field) ? values.number(field) : usual;
  }

  private int small(String field, int usual) {
    return values.has(field) ? values.integer(field) : usual;
  }

  private <E extends Enum<E>> E word(String field, E usual) {
    return Objects.requireNonNullElse(values.constant(field, usual.getDeclaringClass()), usual);
  }
}
