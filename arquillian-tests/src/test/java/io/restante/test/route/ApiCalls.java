package io.restante.test.route;

import io.restante.test.harness.Dispatch;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One valid request for each route. The requests have placeholders in braces, which are replaced by
 * parameters of the test:
 *
 * <ul>
 *   <li>{@code domain}, {@code mailbox}, {@code queue}, {@code topic} and {@code collection}
 *   <li>{@code principal}, its policy {@code epoch}, and {@code token}, the id of one of its tokens
 *   <li>{@code sender}, {@code messageId} and {@code sequence} of an envelope in the mailbox
 *   <li>{@code message}, a message of the queue, and its {@code version}
 *   <li>{@code job}, the id of a redrive
 *   <li>{@code position} of an event in the topic, and {@code group}, a group of the topic
 *   <li>{@code key} of a latest event of the topic, or of a record in the collection
 *   <li>{@code schedule}, and {@code saga}, which has the revision 1
 *   <li>{@code scope} of an inbox
 *   <li>{@code home}, a domain that has a mailbox {@code stays}
 *   <li>{@code change} and {@code confirmation} of a retention change that the caller has previewed
 *   <li>{@code event}, the id of an outbox event that failed too often
 *   <li>{@code connection}, the id of an AMQP connection
 * </ul>
 */
public final class ApiCalls {

  private static final Map<Route, Sample> SAMPLES =
      Stream.of(
              AdministrationCalls.SAMPLES,
              MailboxCalls.SAMPLES,
              QueueCalls.SAMPLES,
              TopicCalls.SAMPLES,
              RecordCalls.SAMPLES,
              ScheduleCalls.SAMPLES,
              InboxCalls.SAMPLES)
          .flatMap(List::stream)
          .collect(Collectors.toMap(Sample::route, sample -> sample));

  private static final Map<String, String> REQUIRED_QUERIES =
      Map.of(
          "/restante/v1/domains/{domain}/stale-mailboxes",
          "?seenBefore=2999-01-01T00:00:00Z",
          "/restante/v1/domains/{domain}/dependents",
          "?resource=mailboxes/any",
          MailboxCalls.STATUS,
          "?messageId=mail&sender={sender}");

  private ApiCalls() {}

  /** Returns the routes that have a request. */
  public static NavigableSet<Route> routes() {
    return new TreeSet<>(SAMPLES.keySet());
  }

  /** Returns the capability that the route needs, or {@link AdministrationCalls#ADMINISTRATOR}. */
  public static String capability(Route route) {
    return SAMPLES.get(route).capability();
  }

  /** Returns true if the path or the body of the route's request has one of the placeholders. */
  static boolean needs(Route route, String... names) {
    String request = route.template() + SAMPLES.get(route).body();
    return Stream.of(names).anyMatch(name -> request.contains("{" + name + "}"));
  }

  /** Sends the request of the route. Ends a pause of the installation at once. */
  public static Reply send(RestClient caller, Route route, Map<String, String> some) {
    String body = SAMPLES.get(route).body();
    Map<String, String> parameters = withDefaults(some);
    RestClient client =
        route.template().endsWith("/grants")
            ? caller.with("If-Match", "\"" + parameters.getOrDefault("epoch", "1") + "\"")
            : caller;
    if (route.template().contains("{saga}")) {
      client = client.with("If-Match", "\"1\"");
    }
    String query = Route.fill(REQUIRED_QUERIES.getOrDefault(route.template(), ""), parameters);
    Reply reply =
        client.send(
            route.method(),
            route.path(parameters) + query,
            body == null ? null : Route.fill(body, parameters));
    if (route.equals(AdministrationCalls.PAUSE) && reply.status() == 204) {
      Dispatch.resume(caller.without("Idempotency-Key"));
    }
    return reply;
  }

  /** Returns the parameters, with defaults for those that most tests do not need. */
  public static Map<String, String> withDefaults(Map<String, String> some) {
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
    parameters.put("collection", "orders");
    parameters.put("schedule", "nightly");
    parameters.put("saga", "order-17");
    parameters.put("connection", "none");
    parameters.put("device", "phone");
    parameters.put("broker", "none");
    parameters.put("commit", "none");
    parameters.put("sender", "00000000-0000-0000-0000-000000000000");
    parameters.putAll(some);
    return parameters;
  }
}
