package io.restante.test.access;

import static java.util.Map.entry;

import io.restante.test.encryption.StoredBodies;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.mailbox.MailboxFixture;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.outbox.DeadEvent;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * One valid request for each route. The requests have placeholders in braces, which are replaced by
 * parameters of the test:
 *
 * <ul>
 *   <li>{@code domain}, {@code mailbox}, {@code queue} and {@code topic}
 *   <li>{@code principal}, its policy {@code epoch}, and {@code token}, the id of one of its tokens
 *   <li>{@code sender}, {@code messageId} and {@code sequence} of an envelope in the mailbox
 *   <li>{@code message}, a message of the queue, and its {@code version}
 *   <li>{@code job}, the id of a redrive
 *   <li>{@code position} of an event in the topic, and {@code group}, a group of the topic
 *   <li>{@code key} of a latest event of the topic
 *   <li>{@code scope} of an inbox
 *   <li>{@code home}, a domain that has a mailbox {@code stays}
 *   <li>{@code change} and {@code confirmation} of a retention change that the caller has previewed
 *   <li>{@code event}, the id of an outbox event that failed too often
 * </ul>
 */
public final class ApiCalls {

  /** Every caller with a token may use the route. */
  static final String ANYBODY = "";

  /** Only administrators of the whole instance may use the route. */
  static final String ADMINISTRATOR = "administrator";

  private static final String SUBMIT = "mailbox:submit";
  private static final String RECEIVE = "mailbox:receive";
  private static final String MANAGE = "mailbox:manage";
  private static final String ADMIN = "admin";
  private static final String MAILBOX = "/restante/v1/domains/{domain}/mailboxes/{mailbox}";
  private static final String PRINCIPAL = "/restante/v1/principals/{principal}";
  private static final String QUARANTINE = MAILBOX + "/quarantine";
  private static final String OPERATE = "inbox:operate";
  private static final String INBOX = "/restante/v1/domains/{domain}/inbox/{scope}";
  private static final String WEBHOOK = MAILBOX + "/webhook";
  private static final String TARGET = "{\"url\":\"http://127.0.0.1:9/\"}";
  private static final String CHANGES = "/restante/v1/admin/retention-changes";
  private static final String QUEUE = "/restante/v1/domains/{domain}/queues/{queue}";
  private static final String QUEUES = "queue:manage";
  private static final String ENQUEUE = "queue:enqueue";
  private static final String CONSUME = "queue:consume";
  private static final String INSPECT = "queue:inspect";
  private static final String REDRIVE = "deadletter:redrive";
  private static final String TOKENS = "{\"items\":[{\"token\":\"none\"}]}";
  private static final String TOPIC = "/restante/v1/domains/{domain}/topics/{topic}";
  private static final String TOPICS = "topic:manage";
  private static final String PUBLISH = "topic:publish";
  private static final String READ = "topic:read";
  private static final String GROUP = TOPIC + "/groups/{group}";
  private static final String GROUPS = "group:manage";
  private static final String CONSUME_GROUP = "group:consume";
  private static final String FIRST = "{\"positions\":[1]}";
  private static final String SEEN =
      "{\"expectedStateVersion\":{version},\"expectedGeneration\":1}";
  private static final String IDENTITY = "{\"sender\":\"{sender}\",\"messageId\":\"{messageId}\"";

  private static final Map<Route, Sample> SAMPLES =
      Map.ofEntries(
          entry(new Route("GET", "/restante/v1/whoami"), new Sample(ANYBODY, null)),
          entry(
              new Route("POST", "/restante/v1/admin/prune"),
              new Sample(ADMINISTRATOR, "{\"maxAgeSeconds\":31536000}")),
          entry(
              new Route("POST", CHANGES),
              new Sample(
                  ADMINISTRATOR,
                  "{\"domain\":\"{home}\",\"mailboxPattern\":\"none.*\",\"ttlSeconds\":3600}")),
          entry(new Route("GET", CHANGES), new Sample(ADMINISTRATOR, null)),
          entry(new Route("GET", CHANGES + "/{change}"), new Sample(ADMINISTRATOR, null)),
          entry(
              new Route("POST", CHANGES + "/{change}/apply"),
              new Sample(ADMINISTRATOR, "{\"confirmationToken\":\"{confirmation}\"}")),
          entry(
              new Route("POST", "/restante/v1/admin/check"),
              new Sample(ADMINISTRATOR, "{\"domain\":\"{home}\"}")),
          entry(
              new Route("POST", "/restante/v1/admin/check/repair"),
              new Sample(ADMINISTRATOR, "{\"domain\":\"{home}\",\"mailbox\":\"stays\"}")),
          entry(
              new Route("POST", "/restante/v1/admin/restored"),
              new Sample(ADMINISTRATOR, "{\"skip\":1}")),
          entry(new Route("GET", "/restante/v1/admin/audit"), new Sample(ADMINISTRATOR, null)),
          entry(new Route("GET", "/restante/v1/admin/encryption"), new Sample(ADMINISTRATOR, null)),
          entry(new Route("GET", "/restante/v1/admin/outbox"), new Sample(ADMINISTRATOR, null)),
          entry(
              new Route("POST", "/restante/v1/admin/outbox/{event}/retry"),
              new Sample(ADMINISTRATOR, null)),
          entry(new Route("GET", "/restante/v1/domains"), new Sample(ADMINISTRATOR, null)),
          entry(new Route("PUT", "/restante/v1/domains/{domain}"), new Sample(ADMINISTRATOR, "{}")),
          entry(new Route("GET", "/restante/v1/principals"), new Sample(ADMINISTRATOR, null)),
          entry(
              new Route("POST", "/restante/v1/principals"),
              new Sample(ADMINISTRATOR, "{\"name\":\"{messageId}\",\"kind\":\"DEVICE\"}")),
          entry(new Route("GET", PRINCIPAL), new Sample(ADMINISTRATOR, null)),
          entry(new Route("DELETE", PRINCIPAL), new Sample(ADMINISTRATOR, null)),
          entry(
              new Route("PUT", PRINCIPAL + "/subject"),
              new Sample(ADMINISTRATOR, "{\"subject\":\"subject.of.{principal}\"}")),
          entry(new Route("DELETE", PRINCIPAL + "/subject"), new Sample(ADMINISTRATOR, null)),
          entry(new Route("GET", PRINCIPAL + "/grants"), new Sample(ADMINISTRATOR, null)),
          entry(
              new Route("PUT", PRINCIPAL + "/grants"),
              new Sample(ADMINISTRATOR, "{\"grants\":[]}")),
          entry(new Route("GET", PRINCIPAL + "/tokens"), new Sample(ADMINISTRATOR, null)),
          entry(new Route("POST", PRINCIPAL + "/tokens"), new Sample(ADMINISTRATOR, "{}")),
          entry(
              new Route("DELETE", PRINCIPAL + "/tokens/{token}"), new Sample(ADMINISTRATOR, null)),
          entry(
              new Route("POST", "/restante/v1/domains/{domain}/envelopes"),
              new Sample(
                  SUBMIT,
                  "{\"items\":[{\"mailbox\":\"{mailbox}\",\"messageId\":\"batch\",\"body\":\"\"}]}")),
          entry(
              new Route("POST", "/restante/v1/domains/{domain}/commands"),
              new Sample(
                  SUBMIT,
                  "{\"envelopes\":[{\"mailbox\":\"{mailbox}\",\"messageId\":\"atomic\",\"body\":\"\"}]}")),
          entry(
              new Route("GET", "/restante/v1/domains/{domain}/mailboxes"),
              new Sample(MANAGE, null)),
          entry(new Route("PUT", MAILBOX), new Sample(MANAGE, "{\"maxPendingCount\":7}")),
          entry(new Route("GET", MAILBOX), new Sample(MANAGE, null)),
          entry(new Route("DELETE", MAILBOX), new Sample(MANAGE, null)),
          entry(
              new Route("POST", MAILBOX + "/envelopes"),
              new Sample(SUBMIT, "{\"messageId\":\"single\",\"body\":\"\"}")),
          entry(new Route("GET", MAILBOX + "/envelopes"), new Sample(RECEIVE, null)),
          entry(new Route("GET", MAILBOX + "/envelopes/count"), new Sample(RECEIVE, null)),
          entry(
              new Route("POST", MAILBOX + "/acknowledgements"),
              new Sample(RECEIVE, "{\"items\":[" + IDENTITY + "}]}")),
          entry(
              new Route("POST", MAILBOX + "/discards"),
              new Sample(RECEIVE, IDENTITY + ",\"reason\":\"OTHER\"}")),
          entry(new Route("POST", MAILBOX + "/drain"), new Sample(RECEIVE, null)),
          entry(new Route("PUT", WEBHOOK), new Sample(RECEIVE, TARGET)),
          entry(new Route("GET", WEBHOOK), new Sample(RECEIVE, null)),
          entry(new Route("DELETE", WEBHOOK), new Sample(RECEIVE, null)),
          entry(new Route("GET", MAILBOX + "/events"), new Sample(RECEIVE, null)),
          entry(
              new Route("POST", MAILBOX + "/envelopes/{sequence}/quarantine"),
              new Sample(ADMIN, null)),
          entry(new Route("GET", INBOX + "/dead"), new Sample(OPERATE, null)),
          entry(new Route("GET", INBOX + "/open"), new Sample(OPERATE, null)),
          entry(
              new Route("POST", INBOX + "/dead/retry"),
              new Sample(OPERATE, "{\"ids\":[\"{messageId}\"]}")),
          entry(
              new Route("POST", INBOX + "/dead/purge"),
              new Sample(OPERATE, "{\"ids\":[\"{messageId}\"]}")),
          entry(new Route("GET", INBOX + "/messages/{messageId}"), new Sample(OPERATE, null)),
          entry(
              new Route("POST", INBOX + "/purge"),
              new Sample(OPERATE, "{\"completedMaxAgeSeconds\":604800}")),
          entry(new Route("GET", "/restante/v1/domains/{domain}/queues"), new Sample(QUEUES, null)),
          entry(new Route("PUT", QUEUE), new Sample(QUEUES, "{\"maxAttempts\":3}")),
          entry(new Route("GET", QUEUE), new Sample(QUEUES, null)),
          entry(new Route("DELETE", QUEUE), new Sample(QUEUES, null)),
          entry(new Route("POST", QUEUE + "/pause"), new Sample(QUEUES, null)),
          entry(new Route("POST", QUEUE + "/resume"), new Sample(QUEUES, null)),
          entry(
              new Route("POST", QUEUE + "/purge"),
              new Sample(QUEUES, "{\"before\":\"2026-01-01T00:00:00Z\"}")),
          entry(
              new Route("POST", QUEUE + "/messages"),
              new Sample(ENQUEUE, "{\"messageId\":\"single\",\"payload\":{}}")),
          entry(
              new Route("POST", "/restante/v1/domains/{domain}/messages"),
              new Sample(
                  ENQUEUE,
                  "{\"items\":[{\"queue\":\"{queue}\",\"messageId\":\"batch\",\"payload\":1}]}")),
          entry(new Route("POST", QUEUE + "/receive"), new Sample(CONSUME, "{}")),
          entry(
              new Route("POST", "/restante/v1/domains/{domain}/receive"),
              new Sample(
                  CONSUME,
                  "{\"requestId\":\"r0\",\"lanes\":[{\"queue\":\"{queue}\",\"requestId\":\"r1\"}]}")),
          entry(new Route("POST", QUEUE + "/deliveries/ack"), new Sample(CONSUME, TOKENS)),
          entry(new Route("POST", QUEUE + "/deliveries/nack"), new Sample(CONSUME, TOKENS)),
          entry(new Route("POST", QUEUE + "/deliveries/renew"), new Sample(CONSUME, TOKENS)),
          entry(new Route("POST", QUEUE + "/deliveries/release"), new Sample(CONSUME, TOKENS)),
          entry(new Route("GET", QUEUE + "/messages"), new Sample(INSPECT, null)),
          entry(new Route("GET", QUEUE + "/messages/{message}"), new Sample(INSPECT, null)),
          entry(
              new Route("POST", QUEUE + "/messages/{message}/redrive"), new Sample(REDRIVE, SEEN)),
          entry(new Route("POST", QUEUE + "/messages/{message}/park"), new Sample(REDRIVE, SEEN)),
          entry(
              new Route("POST", QUEUE + "/messages/{message}/cancel"),
              new Sample("queue:cancel", SEEN)),
          entry(new Route("GET", QUEUE + "/dead-letters"), new Sample("deadletter:read", null)),
          entry(
              new Route("POST", QUEUE + "/dead-letters/redrive"),
              new Sample(REDRIVE, "{\"max\":1}")),
          entry(new Route("GET", QUEUE + "/dead-letters/redrive/{job}"), new Sample(REDRIVE, null)),
          entry(new Route("GET", "/restante/v1/domains/{domain}/topics"), new Sample(TOPICS, null)),
          entry(new Route("PUT", TOPIC), new Sample(TOPICS, "{\"maxEvents\":3}")),
          entry(new Route("GET", TOPIC), new Sample(TOPICS, null)),
          entry(new Route("DELETE", TOPIC), new Sample(TOPICS, null)),
          entry(new Route("POST", TOPIC + "/pause"), new Sample(TOPICS, null)),
          entry(new Route("POST", TOPIC + "/resume"), new Sample(TOPICS, null)),
          entry(new Route("GET", TOPIC + "/latest"), new Sample(READ, null)),
          entry(new Route("DELETE", TOPIC + "/latest/{key}"), new Sample(TOPICS, null)),
          // A purge also needs the grant topic:read.
          entry(new Route("POST", TOPIC + "/purge"), new Sample(TOPICS, "{\"through\":1}")),
          entry(
              new Route("POST", TOPIC + "/events"),
              new Sample(PUBLISH, "{\"eventId\":\"single\",\"type\":\"t\",\"payload\":{}}")),
          entry(
              new Route("POST", "/restante/v1/domains/{domain}/events"),
              new Sample(
                  PUBLISH,
                  "{\"items\":[{\"topic\":\"{topic}\",\"eventId\":\"batch\",\"type\":\"t\",\"payload\":1}]}")),
          entry(new Route("GET", TOPIC + "/stream"), new Sample(READ, null)),
          entry(new Route("GET", TOPIC + "/events"), new Sample(READ, null)),
          entry(new Route("GET", TOPIC + "/events/{position}"), new Sample(READ, null)),
          // Routes that manage groups also need the grant topic:read.
          entry(new Route("GET", TOPIC + "/groups"), new Sample(GROUPS, null)),
          entry(new Route("PUT", GROUP), new Sample(GROUPS, "{\"maxWindow\":3}")),
          entry(new Route("GET", GROUP), new Sample(GROUPS, null)),
          entry(new Route("DELETE", GROUP), new Sample(GROUPS, null)),
          entry(new Route("POST", GROUP + "/pause"), new Sample(GROUPS, null)),
          entry(new Route("POST", GROUP + "/resume"), new Sample(GROUPS, null)),
          entry(
              new Route("POST", GROUP + "/seek"),
              new Sample(GROUPS, "{\"to\":\"END\",\"expectedGeneration\":1}")),
          entry(new Route("POST", GROUP + "/replay"), new Sample(GROUPS, "{\"key\":\"k\"}")),
          entry(new Route("GET", GROUP + "/events/{position}"), new Sample(GROUPS, null)),
          entry(new Route("POST", GROUP + "/receive"), new Sample(CONSUME_GROUP, "{}")),
          entry(new Route("POST", GROUP + "/deliveries/ack"), new Sample(CONSUME_GROUP, TOKENS)),
          entry(new Route("POST", GROUP + "/deliveries/nack"), new Sample(CONSUME_GROUP, TOKENS)),
          entry(new Route("POST", GROUP + "/deliveries/renew"), new Sample(CONSUME_GROUP, TOKENS)),
          entry(
              new Route("POST", GROUP + "/deliveries/release"), new Sample(CONSUME_GROUP, TOKENS)),
          entry(new Route("GET", GROUP + "/dead-letters"), new Sample("deadletter:read", null)),
          entry(new Route("POST", GROUP + "/dead-letters/redrive"), new Sample(REDRIVE, FIRST)),
          entry(new Route("POST", GROUP + "/dead-letters/discard"), new Sample(REDRIVE, FIRST)),
          entry(new Route("GET", QUARANTINE), new Sample(ADMIN, null)),
          entry(new Route("POST", QUARANTINE + "/{sequence}/release"), new Sample(ADMIN, null)),
          entry(new Route("DELETE", QUARANTINE + "/{sequence}"), new Sample(ADMIN, null)));

  private ApiCalls() {}

  /** Returns the routes that have a request. */
  static NavigableSet<Route> routes() {
    return new TreeSet<>(SAMPLES.keySet());
  }

  /** Returns the capability that the route needs, or {@link #ANYBODY} or {@link #ADMINISTRATOR}. */
  static String capability(Route route) {
    return SAMPLES.get(route).capability();
  }

  /** Sends the request of the route. */
  public static Reply send(RestClient caller, Route route, Map<String, String> some) {
    String body = SAMPLES.get(route).body();
    Map<String, String> parameters = withDefaults(some);
    return caller
        .with("If-Match", "\"" + parameters.getOrDefault("epoch", "1") + "\"")
        .send(
            route.method(),
            route.path(parameters),
            body == null ? null : Route.fill(body, parameters));
  }

  /** Returns the parameters, with defaults for those that most tests do not need. */
  static Map<String, String> withDefaults(Map<String, String> some) {
    Map<String, String> parameters =
        new HashMap<>(
            Map.of(
                "sequence",
                "1",
                "scope",
                "orders",
                "queue",
                "orders",
                "message",
                "mail",
                "version",
                "1",
                "job",
                "none",
                "key",
                "order-17",
                "topic",
                "orders",
                "group",
                "orders",
                "position",
                "1"));
    parameters.putAll(some);
    return parameters;
  }

  /**
   * Creates a queue in which the route succeeds. Returns its name as {@code queue}. If the route is
   * for a message, also returns the {@code version} of the message {@code mail}.
   */
  public static Map<String, String> queueFor(Route route, MailboxFixture fixture) {
    String act = route.template().substring(route.template().lastIndexOf('/') + 1);
    if (!route.template().contains("{message}")) {
      return Map.of("queue", RestQueue.in(fixture, Map.of()).name());
    }
    RestQueue queue = RestQueue.in(fixture, Map.of("maxAttempts", 1, "maxDeadLetterMessages", 1));
    if (act.equals("park")) {
      queue.enqueue("other").expect(201);
      queue.result("nack", queue.take());
    }
    queue.enqueue("mail").expect(201);
    if (!act.equals("cancel")) {
      queue.result("nack", queue.take());
    }
    if (act.equals("park")) {
      queue.act("cancel", "other").expect(200);
    }
    return Map.of(
        "queue",
        queue.name(),
        "version",
        queue.inspect("mail").json().path("stateVersion").asText());
  }

  /**
   * Creates a topic in which the route succeeds. Returns its name as {@code topic}. The topic has
   * an event, unless the route deletes it. If the route is for a group, also returns the name of a
   * {@code group}, in which this event is a dead letter.
   */
  public static Map<String, String> topicFor(Route route, MailboxFixture fixture) {
    if (route.template().startsWith(TOPIC + "/latest")) {
      return Map.of("topic", RestTopic.withLatest(fixture, "order-17").name());
    }
    RestTopic topic = RestTopic.in(fixture, Map.of());
    if (!route.equals(new Route("DELETE", TOPIC))) {
      topic.publish("first").expect(201);
    }
    if (!route.template().startsWith(GROUP)) {
      return Map.of("topic", topic.name());
    }
    RestGroup group = RestGroup.of(topic, Map.of("maxAttempts", 1));
    group.result("nack", group.take());
    return Map.of("topic", topic.name(), "group", group.name());
  }

  /**
   * Creates a mailbox in which the route succeeds. It has an envelope {@code mail}, unless the
   * route deletes the mailbox.
   */
  public static RestMailbox mailboxFor(Route route, MailboxFixture fixture) {
    RestMailbox mailbox = fixture.mailbox();
    if (!route.equals(new Route("DELETE", MAILBOX))) {
      mailbox.submit("mail").expect(201);
    }
    if (route.template().equals(WEBHOOK) && !route.method().equals("PUT")) {
      mailbox.caller().put(mailbox.path() + "/webhook", TARGET).expect(201);
    }
    if (route.template().contains("quarantine")) {
      StoredBodies.of(mailbox).flip(1, 20);
    }
    if (route.template().startsWith(QUARANTINE)) {
      mailbox.quarantine(1).expect(200);
      StoredBodies.of(mailbox).flipQuarantined(1, 20);
    }
    return mailbox;
  }

  /**
   * Adds the parameters that the routes for administrators need. For this, it creates a mailbox
   * {@code stays}, previews a retention change as the caller, and stores a dead outbox event.
   */
  public static Map<String, String> administrators(
      MailboxFixture fixture, RestClient caller, Map<String, String> own) {
    fixture.mailboxNamed("stays").put(Map.of());
    Reply previewed =
        caller
            .post(
                "/admin/retention-changes",
                Map.of("domain", fixture.domain(), "mailboxPattern", "none.*", "ttlSeconds", 3_600))
            .expect(201);
    Map<String, String> parameters = new HashMap<>(own);
    parameters.put("home", fixture.domain());
    parameters.put("change", previewed.text("id"));
    parameters.put("confirmation", previewed.text("confirmationToken"));
    parameters.put("event", String.valueOf(DeadEvent.store()));
    return parameters;
  }

  private record Sample(String capability, String body) {}
}
