package io.restante.delivery.transfer;

import io.restante.access.Protection;
import io.restante.queue.OutgoingMessage;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The JSON of a batch for a peer, and of its answer. An answer may have any content. Only a
 * complete receipt counts as acceptance.
 */
final class PeerFormat {
  private static final JsonProvider JSON = JsonProvider.provider();
  private static final Pattern CODE = Pattern.compile("[A-Z][A-Z0-9_]{0,63}");
  private static final SendResult MALFORMED = SendResult.released("ANSWER_MALFORMED", null);

  private PeerFormat() {}

  /**
   * Returns a batch. The protection is no field of an item, so that a peer which does not know it
   * refuses the whole request, and the messages wait.
   */
  static String request(List<OutgoingMessage> messages, Protection ofSource) {
    String end = ofSource.isEmpty() ? "]}" : "],\"sourceProtection\":" + json(ofSource) + "}";
    return messages.stream()
        .map(PeerFormat::item)
        .collect(Collectors.joining(",", "{\"items\":[", end));
  }

  private static JsonObject json(Protection protection) {
    return JSON.createObjectBuilder()
        .add("fields", JSON.createArrayBuilder(protection.fields()))
        .add("headers", JSON.createArrayBuilder(protection.headers()))
        .build();
  }

  /** Returns a result for each message. */
  static List<SendResult> results(String answer, List<OutgoingMessage> messages) {
    if (parse(answer).get("items") instanceof JsonArray items && items.size() == messages.size()) {
      return IntStream.range(0, items.size())
          .mapToObj(
              i ->
                  items.get(i) instanceof JsonObject item
                      ? result(item, messages.get(i))
                      : MALFORMED)
          .toList();
    }
    return Collections.nCopies(messages.size(), MALFORMED);
  }

  static Optional<String> problemCode(String answer) {
    return code(parse(answer));
  }

  /**
   * Copies the payload as text, so that its numbers keep their form. The peer reads payload and
   * headers of an AMQP message from its encoding, so they are not sent twice.
   */
  private static String item(OutgoingMessage message) {
    JsonObjectBuilder fields =
        JSON.createObjectBuilder()
            .add("queue", message.queue().queue())
            .add("messageId", message.messageId())
            .add(
                "origin",
                JSON.createObjectBuilder()
                    .add("id", message.origin().id())
                    .add("hops", message.origin().hops()));
    if (message.amqp() != null) {
      fields.add("amqp", Base64.getEncoder().encodeToString(message.amqp().bytes()));
    } else {
      fields.add("headers", JSON.createObjectBuilder(message.headers()));
      if (message.contentType() != null) {
        fields.add("contentType", message.contentType());
      }
    }
    if (message.orderingKey() != null) {
      fields.add("orderingKey", message.orderingKey());
    }
    if (!message.subqueue().isPlain()) {
      fields.add("priority", message.subqueue().priority());
    }
    if (message.subqueue().fairnessKey() != null) {
      fields.add("fairnessKey", message.subqueue().fairnessKey());
    }
    if (message.expiresAt() != null) {
      fields.add("expiresAt", message.expiresAt().toString());
    }
    String payload = message.amqp() == null ? message.payload() : "null";
    return "{\"payload\":" + payload + "," + fields.build().toString().substring(1);
  }

  private static SendResult result(JsonObject item, OutgoingMessage message) {
    if (item.get("problem") instanceof JsonObject problem) {
      int seconds = number(problem, "retryAfterSeconds");
      return code(problem)
          .map(
              code ->
                  SendResult.refused(
                      code,
                      problem.getBoolean("retryable", true),
                      seconds == 0 ? null : Duration.ofSeconds(seconds)))
          .orElse(MALFORMED);
    }
    int status = number(item, "status");
    return (status == 200 || status == 201)
            && message.messageId().equals(item.getString("messageId", null))
        ? SendResult.ACCEPTED
        : MALFORMED;
  }

  /** Returns a small number, or else 0. The conversion of a huge exponent would take minutes. */
  private static int number(JsonObject object, String name) {
    String text = String.valueOf(object.get(name));
    return text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
  }

  private static Optional<String> code(JsonObject problem) {
    return Optional.of(problem.getString("code", "")).filter(CODE.asMatchPredicate());
  }

  private static JsonObject parse(String answer) {
    try (JsonReader reader = JSON.createReader(new StringReader(answer))) {
      return reader.readObject();
    } catch (RuntimeException malformed) {
      return JSON.createObjectBuilder().build();
    }
  }
}
