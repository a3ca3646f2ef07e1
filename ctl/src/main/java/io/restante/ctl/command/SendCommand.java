package io.restante.ctl.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.client.error.UnknownOutcomeException;
import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.content.Payloads;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.content.LineConverter;
import io.restante.ctl.content.LineItems;
import io.restante.ctl.content.LineSender;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.session.TimeArguments;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Input;
import io.restante.ctl.terminal.Json;
import io.restante.ctl.terminal.Terminal;
import io.restante.queue.QueuePolicy;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "send",
    description = "Send a message to a queue, an event to a topic, or an envelope to a mailbox.",
    footer = {
      "  restantectl send hello '{\"item\":\"lamp\"}'",
      "  restantectl send orders --file order.json --id order-17 --header region=eu",
      "  restantectl send orders --file order.xml --content-type text/xml",
      "  restantectl send orders --lines --file orders.jsonl",
      "  restantectl send topics/log --payloads --text --type line --file server.log",
      "  date | restantectl send hello --text -",
      "  restantectl send topics/prices --type price.changed --key lamp 12.50",
      "  restantectl send mailboxes/bob --file photo.jpg --type image/jpeg",
      "  restantectl send mailboxes/driver-17 --file job.json --replace-key job-4711 --report-to outcomes"
    })
final class SendCommand implements Action {
  /** The largest envelope. The server has lower limits for the other kinds. */
  private static final int LARGEST_BODY = QueuePolicy.LARGEST_PAYLOAD_LIMIT;

  @Parameters(
      index = "0",
      paramLabel = "TARGET",
      description = "A queue, topics/NAME or mailboxes/NAME.")
  String target;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "BODY",
      description = "JSON, or any bytes for a mailbox. Default, and with -: the standard input.")
  String body;

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description = "Read the body from a file.")
  String file;

  @Option(
      names = "--lines",
      description = "Send each line of the input. A line is JSON, as from receive --json.")
  boolean lines;

  @Option(
      names = "--payloads",
      description = "Send each line of the input as a body. The other options apply to each line.")
  boolean payloads;

  @Option(
      names = "--id-prefix",
      paramLabel = "TEXT",
      description =
          "With --lines or --payloads: put this before each id, so that the target takes a known one again.")
  String idPrefix;

  @Option(names = "--text", description = "Send the body as a JSON string.")
  boolean text;

  @Option(
      names = "--content-type",
      paramLabel = "TYPE",
      description = "Send text or bytes of this media type instead of JSON.")
  String contentType;

  @Option(
      names = "--id",
      paramLabel = "ID",
      description = "The id, with which a repeated send is a duplicate. Default: a new UUID.")
  String id = UUID.randomUUID().toString();

  @Option(names = "--header", paramLabel = "NAME=VALUE", description = "A header.")
  Map<String, String> headers;

  @Option(
      names = "--key",
      paramLabel = "KEY",
      description = "The ordering key, or the key of an event.")
  String key;

  @Option(
      names = "--type",
      paramLabel = "TYPE",
      description = "The type of an event, or the content type of an envelope.")
  String type;

  @Option(
      names = "--priority",
      paramLabel = "N",
      description = "The priority of a message, 0 to 9. Default: 4.")
  Integer priority;

  @Option(
      names = "--fairness-key",
      paramLabel = "KEY",
      description = "The fairness key of a message, such as a tenant.")
  String fairnessKey;

  @Option(
      names = "--replace-key",
      paramLabel = "KEY",
      description = "Replace the waiting message, or your pending envelope, with this key.")
  String replaceKey;

  @Option(
      names = "--report-to",
      paramLabel = "QUEUE",
      description = "The queue that gets the outcome of this envelope.")
  String reportTo;

  @Option(
      names = "--not-before",
      paramLabel = "TIME",
      description = "Delay a message until then, or for a time such as 10m.")
  String notBefore;

  @Option(names = "--expires-at", paramLabel = "TIME", description = "The end of a message's life.")
  String expiresAt;

  @Option(names = "--no-wake", description = "Call no webhook for this envelope.")
  boolean noWake;

  @Override
  public ExitCode run(Session session) {
    Address to = Address.parse(session.domain(), target, Kind.QUEUE, Kind.TOPIC, Kind.MAILBOX);
    if (body != null && file != null) {
      throw Failure.invalid("Give the body as an argument or with --file, but not both.");
    }
    if (lines && !payloads) {
      requireNoFieldOfAMessage();
      return sendLines(session, to, new LineItems(to, session.terminal()));
    }
    requireOptionsOf(to.kind());
    if (payloads) {
      return sendLines(
          session,
          to,
          (line, ids) ->
              item(to.kind(), ids.apply(null), new Input("The line", line.getBytes(UTF_8))));
    }
    if (idPrefix != null) {
      throw Failure.invalid("--id-prefix needs --lines or --payloads. For one message, use --id.");
    }
    Request request =
        to.post(LineSender.routeOf(to.kind())).body(item(to.kind(), id, input(session.terminal())));
    JsonObject receipt;
    try {
      receipt = session.api().call(request.withoutKey());
    } catch (UnknownOutcomeException unknown) {
      session.terminal().note("To repeat this send without a second copy, add: --id " + id);
      throw unknown;
    }
    session.result(
        receipt,
        (receipt.flag("duplicate") ? "%s was sent to %s before." : "Sent %s to %s.")
                .formatted(id, to)
            + (receipt.has("replaced")
                ? " It replaces " + String.join(", ", receipt.texts("replaced")) + "."
                : "")
            + (to.kind() == Kind.MAILBOX ? endOfEnvelope(receipt) : ""));
    return ExitCode.OK;
  }

  /** Without this sentence, a duplicate would look like an envelope that is on its way. */
  private static String endOfEnvelope(JsonObject receipt) {
    return switch (Objects.requireNonNullElse(receipt.text("state"), "")) {
      case "EXPIRED" -> " It has expired.";
      case "REPLACED" -> " A later envelope has replaced it.";
      default -> "";
    };
  }

  private ExitCode sendLines(Session session, Address to, LineConverter items) {
    if (hasBodyArgument()) {
      throw Failure.invalid("Give the lines with --file or on the standard input.");
    }
    return new LineSender(session, to, id, Objects.requireNonNullElse(idPrefix, ""))
        .send(Objects.requireNonNullElse(file, "-"), items);
  }

  private void requireNoFieldOfAMessage() {
    if (text
        || noWake
        || Stream.<Object>of(
                contentType,
                headers,
                key,
                type,
                priority,
                fairnessKey,
                replaceKey,
                reportTo,
                notBefore,
                expiresAt)
            .anyMatch(Objects::nonNull)) {
      throw Failure.invalid(
          "--lines takes only --file, --id and --id-prefix. Each line has its own fields."
              + " If each line is a plain payload, add --payloads.");
    }
  }

  private void requireOptionsOf(Kind kind) {
    if (kind != Kind.QUEUE) {
      refuse("--priority or --fairness-key", "a topic or a mailbox", priority, fairnessKey);
    }
    if (kind != Kind.MAILBOX) {
      refuse("--report-to", "a queue or a topic", reportTo);
    }
    if (noWake && kind != Kind.MAILBOX) {
      throw Failure.invalid("Only a send to a mailbox takes --no-wake.");
    }
    switch (kind) {
      case QUEUE -> refuse("--type", "a queue", type);
      case TOPIC -> {
        refuse("--replace-key", "a topic", replaceKey);
        refuse("--not-before or --expires-at", "a topic", notBefore, expiresAt);
        if (type == null) {
          throw Failure.invalid("An event needs a type, such as --type order.placed.");
        }
      }
      default ->
          refuse(
              "--header, --key, --not-before or --expires-at",
              "a mailbox",
              headers,
              key,
              notBefore,
              expiresAt);
    }
  }

  private JsonObject item(Kind kind, String itemId, Input input) {
    if (payloads && isJson(kind == Kind.MAILBOX && type != null ? type : contentType) && !text) {
      requireJson(input);
    }
    return switch (kind) {
      case QUEUE -> message(itemId, input);
      case TOPIC -> event(itemId, input);
      default -> envelope(itemId, input);
    };
  }

  private JsonObject message(String messageId, Input input) {
    return JsonObject.of("messageId", messageId)
        .with("headers", headers)
        .with("orderingKey", key)
        .with("priority", priority)
        .with("fairnessKey", fairnessKey)
        .with("replaceKey", replaceKey)
        .with("notBefore", TimeArguments.future("--not-before", notBefore))
        .with("expiresAt", TimeArguments.future("--expires-at", expiresAt))
        .with("contentType", contentType)
        .withJson("payload", payload(input));
  }

  private JsonObject event(String eventId, Input input) {
    return JsonObject.of("eventId", eventId)
        .with("type", type)
        .with("headers", headers)
        .with("key", key)
        .with("contentType", contentType)
        .withJson("payload", payload(input));
  }

  private JsonObject envelope(String messageId, Input input) {
    return JsonObject.of("messageId", messageId)
        .with("contentType", type == null ? contentType : type)
        .with("wake", noWake ? false : null)
        .with("reportTo", reportTo == null ? null : reportTo.replaceFirst("^queues/", ""))
        .with("replaceKey", replaceKey)
        .with("body", input.bytes());
  }

  private String payload(Input input) {
    if (Payloads.requireType(contentType) != null) {
      return Payloads.ofBytes(contentType, input.bytes());
    }
    if (text) {
      return Json.write(input.text());
    }
    requireJson(input);
    return input.text();
  }

  private static boolean isJson(String mediaType) {
    return mediaType != null && mediaType.matches("(?i)\\s*[^;]*[/+]json\\s*(;.*)?");
  }

  private void requireJson(Input input) {
    Optional<String> fault = Json.fault(input.text());
    if (fault.isPresent() && payloads && input.text().strip().equals("[")) {
      throw Failure.invalid(
          "A JSON array begins here, but each line must be one payload. To give each element a line, use: jq -c '.[]'");
    }
    if (fault.isPresent()) {
      throw Failure.invalid(
          "%s is not JSON: %s. %s --text for other text."
              .formatted(input.name(), fault.get(), adviceForText()));
    }
  }

  private String adviceForText() {
    if (payloads) {
      return "Use";
    }
    return hasBodyArgument()
        ? "Put JSON in single quotes, and use"
        : "For a message in each line, use --lines or --payloads. Use";
  }

  private boolean hasBodyArgument() {
    return body != null && !body.equals("-");
  }

  private Input input(Terminal terminal) {
    if (hasBodyArgument()) {
      return new Input("The body", body.getBytes(UTF_8));
    }
    if (body == null && file == null && terminal.hasPerson()) {
      terminal.note("Type the body, and end it with Ctrl-D.");
    }
    return terminal.read(Objects.requireNonNullElse(file, "-"), LARGEST_BODY);
  }

  private static void refuse(String options, String kind, Object... values) {
    if (Stream.of(values).anyMatch(Objects::nonNull)) {
      throw Failure.invalid("A send to " + kind + " does not take " + options + ".");
    }
  }
}
