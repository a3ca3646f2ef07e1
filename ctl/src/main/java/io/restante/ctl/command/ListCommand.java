package io.restante.ctl.command;

import io.restante.client.error.RestanteClientException;
import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.api.SenderNames;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.session.TimeArguments;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Json;
import io.restante.ctl.terminal.Table;
import io.restante.ctl.terminal.Texts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "list",
    description = "List the things of one kind, with all pages.",
    footer = {
      "  restantectl list queues --prefix orders.",
      "  restantectl list groups prices",
      "  restantectl list consumers orders",
      "  restantectl list senders bob",
      "  restantectl list pending-envelopes --accepted-before 1h",
      "  restantectl list devices --seen-before 90d",
      "  restantectl list sagas --state TIMED_OUT --json",
      "  restantectl list tokens shop"
    })
final class ListCommand implements Action {
  private static final Map<String, String> COLUMNS = columns();

  private static final String PENDING = "pending-envelopes";

  /** The kind of the thing whose name each of these lists needs. */
  private static final Map<String, Kind> OWNERS =
      Map.ofEntries(
          Map.entry("messages", Kind.QUEUE),
          Map.entry("subqueues", Kind.QUEUE),
          Map.entry("redrives", Kind.QUEUE),
          Map.entry("consumers", Kind.QUEUE),
          Map.entry("envelopes", Kind.MAILBOX),
          Map.entry("quarantine", Kind.MAILBOX),
          Map.entry("senders", Kind.MAILBOX),
          Map.entry("records", Kind.COLLECTION),
          Map.entry("occurrences", Kind.SCHEDULE),
          Map.entry("grants", Kind.PRINCIPAL),
          Map.entry("tokens", Kind.PRINCIPAL));

  @Parameters(
      index = "0",
      paramLabel = "KIND",
      completionCandidates = Lists.class,
      description = "${COMPLETION-CANDIDATES}.")
  String word;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "OWNER",
      description =
          "The queue, topic, mailbox, collection, schedule or principal whose parts are listed.")
  String owner;

  @Option(names = "--prefix", paramLabel = "TEXT", description = "The beginning of the names.")
  String prefix;

  @Option(names = "--state", paramLabel = "STATE", description = "A state, such as PAUSED.")
  String state;

  @Option(
      names = "--sender",
      paramLabel = "SENDER",
      description =
          "For envelopes, pending-envelopes and senders: an id, or for administrators a name.")
  String sender;

  @Option(names = "--by-size", description = "For senders: the most bytes first.")
  boolean bySize;

  @Option(
      names = "--seen-before",
      paramLabel = "TIME",
      description = "For devices and mailboxes: not seen since then, or for a length such as 90d.")
  String seenBefore;

  @Option(
      names = "--accepted-before",
      paramLabel = "TIME",
      description =
          "For pending-envelopes: accepted before then, or older than a length such as 1h.")
  String acceptedBefore;

  @Option(names = "--subject", paramLabel = "SUBJECT", description = "For principals: the subject.")
  String subject;

  @Option(names = "--limit", paramLabel = "N", description = "The most items. Default: all.")
  int limit = Integer.MAX_VALUE;

  static final class Lists implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return COLUMNS.keySet().iterator();
    }
  }

  @Override
  public ExitCode run(Session session) {
    Session.requireRange("--limit", limit, 1, Integer.MAX_VALUE);
    String list = listName();
    boolean needsOwner = OWNERS.containsKey(list);
    if (needsOwner ? owner == null : owner != null && !list.equals("groups")) {
      throw Failure.invalid(
          needsOwner
              ? "Name the %s: restantectl list %s NAME".formatted(OWNERS.get(list).word(), list)
              : "list " + list + " takes no name. Use --prefix or --domain.");
    }
    if (sender != null && !List.of("envelopes", PENDING, "senders").contains(list)) {
      throw Failure.invalid(
          "Only list envelopes, list pending-envelopes and list senders take --sender.");
    }
    if (acceptedBefore != null && !list.equals(PENDING)) {
      throw Failure.invalid("Only list pending-envelopes takes --accepted-before.");
    }
    if (bySize && !list.equals("senders")) {
      throw Failure.invalid("Only list senders takes --by-size.");
    }
    if (seenBefore != null && (state != null || !List.of("devices", "mailboxes").contains(list))) {
      throw Failure.invalid(
          "Only list devices and list mailboxes take --seen-before, and not with --state.");
    }
    if (state != null && list.equals("devices")) {
      throw Failure.invalid("list devices takes no --state. It shows the state of each device.");
    }
    if (subject != null && !list.equals("principals")) {
      throw Failure.invalid("Only list principals and device show take --subject.");
    }
    if (list.equals("consumers")) {
      return consumers(session);
    }
    if (list.equals(PENDING)) {
      return pendingEnvelopes(session);
    }
    List<JsonObject> items = items(list, session.api(), session.domain());
    if (list.equals("pushes") && !session.json()) {
      items = items.stream().map(push -> push.with("fails", failureOf(push))).toList();
    }
    String field = Kind.named(list).map(Kind::listField).orElse(list);
    session.table(field, COLUMNS.get(list), items.stream().limit(limit).toList());
    if (List.of("queues", "groups").contains(list) && !session.json()) {
      try {
        noteFailingPushes(session, items);
      } catch (RestanteClientException failure) {
        session.terminal().note("The state of pushes is unknown: " + failure.codeName() + ".");
      }
    }
    return ExitCode.OK;
  }

  private ExitCode pendingEnvelopes(Session session) {
    if (state != null) {
      throw Failure.invalid("list pending-envelopes takes no --state.");
    }
    // A cursor is bound to the time, so all pages need the same one.
    Instant before = TimeArguments.past("--accepted-before", acceptedBefore);
    Api api = session.api();
    String domain = session.domain();
    String senderId = sender == null ? null : api.senderId(domain, sender);
    List<JsonObject> envelopes =
        api.pages(
            filtered(
                () ->
                    Request.get("/domains/{}/pending-envelopes", domain)
                        .query("acceptedBefore", before)),
            "envelopes",
            limit,
            envelope -> senderId == null || senderId.equalsIgnoreCase(envelope.text("sender")));
    session.table(
        "envelopes",
        COLUMNS.get(PENDING),
        session.json() ? envelopes : SenderNames.add(api, envelopes));
    return ExitCode.OK;
  }

  private ExitCode consumers(Session session) {
    requireNoFilter();
    JsonObject use =
        session.api().call(session.address(owner, Kind.QUEUE, Kind.GROUP).get("/consumers"));
    List<String> lines =
        new ArrayList<>(
            Table.of(
                JsonObject.of(
                        "Last receive",
                        Objects.toString(
                            use.text("lastReceiveAt"), "none since the nodes have started"))
                    .with("Waiting receives", use.number("waitingReceives"))));
    if (!use.objects("consumers").isEmpty()) {
      lines.add("");
      lines.addAll(
          Table.of(
              COLUMNS.get("consumers"), use.objects("consumers").stream().limit(limit).toList()));
    }
    session.result(use, lines);
    if (!session.json() && use.objects("consumers").isEmpty() && use.has("lastReceiveAt")) {
      session
          .terminal()
          .note(
              "No AMQP link and no bean is attached. Clients of REST and pushes only show as receives.");
    }
    return ExitCode.OK;
  }

  private static void noteFailingPushes(Session session, List<JsonObject> sources) {
    Set<String> listed =
        sources.stream()
            .map(
                each ->
                    each.has("queue")
                        ? "queues/" + each.text("queue")
                        : "topics/" + each.text("topic") + "/groups/" + each.text("group"))
            .collect(Collectors.toSet());
    for (JsonObject push :
        session
            .api()
            .find(Request.get("/domains/{}/pushes", session.domain()))
            .orElse(JsonObject.EMPTY)
            .objects("pushes")) {
      if (listed.contains(push.text("resource")) && failureOf(push) != null) {
        session
            .terminal()
            .note(
                "Warning: The push of %s fails with %s."
                    .formatted(push.text("resource"), failureOf(push)));
      }
    }
  }

  /** Returns null unless a push backs off, or its last call has failed. */
  private static String failureOf(JsonObject push) {
    JsonObject failure = push.object(push.flag("lastCallFailed") ? "lastFailure" : "failing");
    return failure == null ? null : failure.text("code");
  }

  private String listName() {
    String lower = word.toLowerCase(Locale.ROOT);
    return Stream.of(lower, lower + "s", lower + "es")
        .filter(COLUMNS::containsKey)
        .findFirst()
        .orElseThrow(
            () ->
                Failure.invalid(
                    "There is no list of "
                        + word
                        + ". "
                        + Texts.suggestion(word, COLUMNS.keySet())));
  }

  private List<JsonObject> items(String list, Api api, String domain) {
    String senderId = sender == null ? null : api.senderId(domain, sender);
    return switch (list) {
      case "domains" -> unfiltered(list, api, Request.get("/domains"));
      case "nodes" -> unfiltered(list, api, Request.get("/admin/nodes"));
      case "grants", "tokens" ->
          unfiltered(list, api, Request.get("/principals/{}/" + list, api.principalId(owner)));
      case "principals" ->
          pages(list, api, () -> Request.get("/principals").query("subject", subject));
      case "mailboxes" -> pages(list, api, byLastUse(mailboxesRoute(), domain));
      case "mailbox-forwards" ->
          pages("forwards", api, () -> Request.get("/domains/{}/mailbox-forwards", domain));
      case "devices" ->
          pages(list, api, byLastUse("/domains/{}/devices", domain)).stream()
              .map(each -> each.with("mailbox", each.text("name")))
              .toList();
      case "connections" -> unfiltered(list, api, Request.get("/admin/amqp/connections"));
      case "beans" -> unfiltered(list, api, Request.get("/admin/beans"));
      case "commits" -> unfiltered(list, api, Request.get("/admin/commits"));
      case "outbox" ->
          unfiltered("dead", api, Request.get("/admin/outbox").query("includeDone", false));
      case "messages", "occurrences" -> pages(list, api, () -> owner(list, domain).get('/' + list));
      case "subqueues" -> unfiltered(list, api, owner(list, domain).get("/subqueues"));
      case "redrives" -> unfiltered("jobs", api, owner(list, domain).get("/dead-letters/redrive"));
      case "envelopes" ->
          pages(
              list,
              api,
              () ->
                  owner(list, domain)
                      .get("/envelopes")
                      .query("content", false)
                      .query("sender", senderId));
      case "senders" ->
          pages(
              list,
              api,
              () ->
                  owner(list, domain)
                      .get("/senders")
                      .query("sender", senderId)
                      .query("sort", bySize ? "pendingBytes" : null));
      case "quarantine" -> pages("envelopes", api, () -> owner(list, domain).get("/quarantine"));
      case "records" ->
          pages(list, api, () -> owner(list, domain).get("/records")).stream()
              .map(each -> Json.without(each, "value"))
              .toList();
      case "pushes" -> unfiltered(list, api, Request.get("/domains/{}/pushes", domain));
      case "groups" ->
          topics(api, domain).stream()
              .flatMap(topic -> pages(list, api, () -> topic.get("/groups")).stream())
              .toList();
      default -> pages(list, api, () -> Request.get("/domains/{}/" + list, domain));
    };
  }

  private String mailboxesRoute() {
    return seenBefore == null ? "/domains/{}/mailboxes" : "/domains/{}/stale-mailboxes";
  }

  private Supplier<Request> byLastUse(String route, String domain) {
    // A cursor is bound to the time, so all pages need the same one.
    Instant before = TimeArguments.past("--seen-before", seenBefore);
    return () -> Request.get(route, domain).query("seenBefore", before);
  }

  private Address owner(String list, String domain) {
    return Address.parse(domain, owner, OWNERS.get(list));
  }

  private List<Address> topics(Api api, String domain) {
    if (owner != null) {
      return List.of(Address.parse(domain, owner, Kind.TOPIC));
    }
    return api.pages(() -> Request.get("/domains/{}/topics", domain), "topics").stream()
        .filter(topic -> topic.number("groups") > 0)
        .map(topic -> Address.of(Kind.TOPIC, domain, topic.text("topic")))
        .toList();
  }

  private List<JsonObject> unfiltered(String field, Api api, Request request) {
    requireNoFilter();
    return api.callAndWarn(request).objects(field);
  }

  private void requireNoFilter() {
    if (prefix != null || state != null) {
      throw Failure.invalid("list " + listName() + " takes neither --prefix nor --state.");
    }
  }

  private List<JsonObject> pages(String list, Api api, Supplier<Request> request) {
    return api.pages(filtered(request), list, limit);
  }

  private Supplier<Request> filtered(Supplier<Request> request) {
    String wanted = state == null ? null : state.toUpperCase(Locale.ROOT);
    return () -> request.get().query("prefix", prefix).query("state", wanted);
  }

  private static Map<String, String> columns() {
    Map<String, String> all = new LinkedHashMap<>();
    all.put("domains", "domain CREATED=createdAt");
    all.put(
        "queues",
        "queue STORED=storedMessages READY=readyMessages LEASED=inFlightMessages"
            + " DEAD=deadLetterMessages paused forward PENDING-DEAD=pendingDeadLetterMessages");
    all.put("messages", "ID=messageId state attempts bytes SENT=enqueuedAt KEY=orderingKey reason");
    all.put("consumers", "kind name node error");
    all.put("subqueues", "priority KEY=fairnessKey ready LEASED=inFlight");
    all.put(
        "forwards", "source peer domain queue prefix WAITING=waitingMessages FAILING=failing.code");
    all.put(
        "mailbox-forwards",
        "mailbox queue DEVICE-NAMES=deviceNames WAITING=waitingEnvelopes FAILING=failing.code");
    all.put(
        "pushes",
        "resource url concurrency ACCEPTED=lastAcceptedAt FAILING=failing.code"
            + " FAILS-NOW=fails LAST-FAILURE=lastFailure.at");
    all.put(
        "mailboxes",
        "mailbox PENDING=pendingCount BYTES=pendingBytes FULL%=fullPercent retention webhook"
            + " EXPIRED=expiredCount SEEN=receiverSeenAt");
    all.put(
        "devices",
        "DEVICE=name state PENDING=pendingCount SEEN=receiverSeenAt CREATED=createdAt"
            + " ERASING=erasingSince");
    all.put(
        "topics",
        "topic EVENTS=storedEvents BYTES=storedBytes"
            + " LAST=lastPosition groups FULL%=fullPercent paused");
    all.put(
        "groups", "topic group LAG=lag.events unfinished DEAD=deadLetters paused IDLE=idle.why");
    all.put("collections", "collection RECORDS=recordCount BYTES=recordBytes FULL%=fullPercent");
    all.put("schedules", "schedule state cron every at ZONE=timeZone send REFUSAL=refusal.code");
    all.put("sagas", "saga state revision CHANGED=changedAt REFUSAL=refusal.code");
    all.put(
        "principals", "name kind ID=principalId subject DISABLED=disabledAt ERASING=erasingSince");
    all.put("grants", "domain capability resource");
    all.put(
        "tokens",
        "ID=tokenId label CREATED=createdAt EXPIRES=expiresAt USED=lastUsedAt REVOKED=revokedAt");
    all.put("nodes", "NODE=name status version STARTED=startedAt SEEN=seenAt commit");
    all.put(
        "redrives",
        "ID=jobId state redriven skipped SKIPPED-FOR=skippedFor CREATED=createdAt to"
            + " WAITING-FOR=waitingFor");
    all.put(
        "envelopes", "sequence sender ID=messageId BYTES=bodyBytes ACCEPTED=acceptedAt damaged");
    all.put(
        PENDING,
        "mailbox ID=messageId ACCEPTED=acceptedAt EXPIRES=expiresAt SEEN=lastSeenAt sender"
            + " NAME=senderName");
    all.put(
        "senders",
        "name PENDING=pendingCount BYTES=pendingBytes OLDEST=oldestAcceptedAt ID=sender");
    all.put("quarantine", "sequence sender ID=messageId BYTES=bodyBytes SINCE=quarantinedAt");
    all.put("records", "key revision CHANGED=updatedAt EXPIRES=expiresAt");
    all.put("occurrences", "DUE=dueAt outcome origin ID=messageId");
    all.put(
        "connections",
        "ID=connectionId PRINCIPAL=principalId address CLIENT-ID=container LINKS=linkCount unsettled");
    all.put(
        "beans",
        "application bean source slots IN-USE=slotsInUse ERROR=lastError COMMIT=lastCommit");
    all.put(
        "commits",
        "id PREPARED=preparedAt datasource node ACKS=acknowledgements sends reason messages");
    all.put("outbox", "id type attempts FAILED=diedAt ERROR=lastError");
    return all;
  }
}
