package io.restante.ctl.artemis;

import io.restante.ctl.artemis.AddressSettings.Value;
import io.restante.defaults.JmsPolicies;
import io.restante.queue.RetryPolicy;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The address settings of one destination, as the fields of a definition. They override the
 * settings of a resource that JMS creates.
 *
 * @param queues the addresses of all queues
 */
record Translation(
    String address, AddressSettings.OfAddress settings, Set<String> queues, Report report) {
  /** The quotas of a destination that Artemis would page. */
  private static final long PAGED_MESSAGES = 10_000_000;

  private static final long PAGED_BYTES = 100L << 30;
  private static final long MAX_ATTEMPTS = 1_000;

  /** Artemis has no limit, so this is the greatest {@code maxMoves}. */
  private static final long MAX_MOVES = 1_000;

  /**
   * @param isTarget whether the queue gets dead or expired messages
   */
  Map<String, Object> queue(boolean isTarget) {
    Map<String, Object> fields = JmsFields.ofQueue();
    fields.putAll(delivery());
    fields.putAll(quotas("maxStoredMessages", "maxStoredBytes"));
    Optional<String> expiryQueue = target("expiry-address");
    expiryQueue.ifPresent(name -> fields.put("expiryQueue", name));
    if (isTarget && (expiryQueue.isPresent() || fields.containsKey("deadLetterQueue"))) {
      fields.put("maxMoves", MAX_MOVES);
    }
    expiryDelay()
        .filter(delay -> expiryQueue.isPresent() || mayDelete(delay, isTarget))
        .ifPresent(delay -> fields.put("defaultTtlSeconds", seconds(delay)));
    lastValue().ifPresent(on -> fields.put("lastValue", true));
    return fields;
  }

  /** Returns true if a time to live without a route is meant to delete, and notes the result. */
  private boolean mayDelete(Value delay, boolean isTarget) {
    // A delay for all addresses must not delete what has been kept.
    boolean deletes =
        settings.get("expiry-address").filter(value -> !value.text().isEmpty()).isEmpty()
            && (!isTarget || delay.setting().match().equals(address));
    report.note(
        delay.where(),
        "expiry-delay of " + address,
        deletes
            ? "It has no expiry-address, so expired messages are deleted, as in Artemis."
            : "The definitions leave it out, because no other queue would get the expired messages. To delete them, set defaultTtlSeconds.");
    return deletes;
  }

  Map<String, Object> topic() {
    Map<String, Object> fields = JmsFields.ofTopic();
    fields.putAll(quotas("maxEvents", "maxBytes"));
    settings
        .get("expiry-address")
        .filter(value -> !value.text().isEmpty())
        .ifPresent(
            value ->
                report.note(
                    value.where(),
                    "the expiry-address of topics",
                    "A subscription skips an expired event, and moves it to no queue."));
    expiryDelay()
        .ifPresent(
            value ->
                report.problem(
                    value.where(),
                    "expiry-delay of " + address,
                    "A topic has no default time to live. Let its senders set one."));
    lastValue()
        .ifPresent(
            value ->
                report.problem(
                    value.where(),
                    "last-value-queue of " + address,
                    "A subscription gets each event. For last values, send to a queue."));
    return fields;
  }

  Map<String, Object> group() {
    Map<String, Object> fields = JmsFields.ofGroup();
    fields.putAll(delivery());
    fields.put("start", "END");
    return fields;
  }

  /**
   * Returns true if a subscription that the adapter creates would have other attempts or delays.
   */
  boolean hasOwnRetries() {
    Map<String, Object> own = group();
    Map<String, Object> usual = JmsFields.ofGroup();
    return Stream.of("maxAttempts", "retryBaseMillis")
        .anyMatch(field -> !Objects.equals(own.get(field), usual.get(field)));
  }

  private Map<String, Object> delivery() {
    Map<String, Object> fields = new LinkedHashMap<>();
    settings
        .get("max-delivery-attempts")
        .ifPresent(value -> fields.put("maxAttempts", attempts(value)));
    positive("redelivery-delay")
        .ifPresent(
            delay -> {
              long longest =
                  positive("max-redelivery-delay")
                      .map(this::millis)
                      .orElseGet(() -> usualLongest(delay));
              fields.put("retryBaseMillis", Math.min(millis(delay), longest));
              fields.put("retryMaxMillis", longest);
              fields.put(
                  "retryFactor",
                  settings.get("redelivery-multiplier").map(Value::factor).orElse(1.0));
            });
    settings
        .get("dead-letter-address")
        .filter(value -> value.text().isEmpty())
        .ifPresent(
            value ->
                report.note(
                    value.where(),
                    "an empty dead-letter-address",
                    "Artemis drops a message after its last attempt. Restante keeps it as a dead letter."));
    target("dead-letter-address").ifPresent(name -> fields.put("deadLetterQueue", name));
    return fields;
  }

  private long attempts(Value value) {
    if (value.number() == 1) {
      report.note(
          value.where(),
          value.subject(),
          "After a crash, prefetched messages count as delivered. With one attempt, they become dead letters although no MDB has seen them. Allow two attempts, or redrive them.");
    }
    if (value.number() >= 1 && value.number() <= MAX_ATTEMPTS) {
      return value.number();
    }
    report.problem(
        value.where(),
        value.subject(),
        "In Artemis, a number below 1 is no limit. Here, a message has at most 1,000 attempts, and is then a dead letter. Use a longer delay, or redrive it.");
    return MAX_ATTEMPTS;
  }

  private long usualLongest(Value delay) {
    report.note(
        delay.where(),
        "redelivery-delay without a max-redelivery-delay above 0",
        "The longest delay is ten times the first, the default of Artemis. WildFly 39 takes 0 instead, which cancels the delay. If you want no delay, set retryBaseMillis to 0.");
    return Math.min(10 * millis(delay), RetryPolicy.LONGEST_MILLIS);
  }

  private long millis(Value value) {
    if (value.number() > RetryPolicy.LONGEST_MILLIS) {
      report.problem(
          value.where(), value.subject(), "The definitions have the longest time, 366 days.");
    }
    return Math.min(value.number(), RetryPolicy.LONGEST_MILLIS);
  }

  private long seconds(Value value) {
    long seconds = Math.max(1, (millis(value) + 999) / 1_000);
    if (seconds * 1_000 != millis(value)) {
      report.note(value.where(), value.subject(), "It is rounded up to whole seconds.");
    }
    return seconds;
  }

  private Map<String, Object> quotas(String messages, String bytes) {
    Optional<Value> policy =
        settings
            .get("address-full-policy")
            .filter(value -> !value.oneOf("PAGE", "FAIL", "BLOCK", "DROP").equals("PAGE"));
    Optional<Long> limit = policy.flatMap(any -> positive("max-size-bytes")).map(Value::number);
    policy
        .filter(value -> limit.isPresent() && !value.text().equalsIgnoreCase("FAIL"))
        .ifPresent(
            value ->
                report.problem(
                    value.where(),
                    value.subject(),
                    "A full destination refuses the send, as with FAIL. An MDB that sends to it waits. Let other senders handle the error."));
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put(messages, PAGED_MESSAGES);
    fields.put(bytes, limit.orElse(PAGED_BYTES));
    fields.put(
        "payloadLimitBytes",
        Math.min(JmsPolicies.QUEUE.payloadLimitBytes(), limit.orElse(PAGED_BYTES)));
    return fields;
  }

  private Optional<String> target(String setting) {
    Optional<Value> named =
        settings
            .get(setting)
            .filter(value -> !value.text().isEmpty() && !value.text().equals(address));
    named
        .filter(value -> !queues.contains(value.text()))
        .ifPresent(
            value ->
                report.problem(
                    value.where(),
                    value.subject(),
                    "No JMS queue has this address, which would be jms.queue.NAME. Without a target, dead letters stay in their queue, and expired messages are deleted."));
    return named.map(Value::text).filter(queues::contains).map(Destinations::nameOf);
  }

  private Optional<Value> expiryDelay() {
    return settings.get("expiry-delay").filter(value -> value.number() >= 0);
  }

  private Optional<Value> lastValue() {
    return settings.get("last-value-queue").filter(Value::flag);
  }

  private Optional<Value> positive(String name) {
    return settings.get(name).filter(value -> value.number() > 0);
  }
}
