package io.restante.test.route;

import io.restante.test.access.IdentityProvider;
import io.restante.test.decision.StuckCommit;
import io.restante.test.fixture.AmqpClient;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.outbox.DeadEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The requests for administrators of the instance. */
public final class AdministrationCalls {
  /** Every caller with a token may use the route. */
  private static final String ANYBODY = "";

  /** Only administrators of the whole instance may use the route. */
  public static final String ADMINISTRATOR = "administrator";

  static final Route PAUSE = new Route("POST", "/restante/v1/admin/dispatch/pause");

  private static final String CONNECTIONS = "/restante/v1/admin/amqp/connections";
  private static final Route CLOSE = new Route("DELETE", CONNECTIONS + "/{connection}");
  private static final Route DELETE_DOMAIN = new Route("DELETE", "/restante/v1/domains/{domain}");
  private static final Route MOVE = new Route("POST", "/restante/v1/admin/artemis/moves");
  private static final String COMMITS = "/restante/v1/admin/commits";
  private static final String PRINCIPAL = "/restante/v1/principals/{principal}";
  private static final String CHANGES = "/restante/v1/admin/retention-changes";

  static final List<Sample> SAMPLES =
      List.of(
          new Sample("GET", "/restante/v1/whoami", ANYBODY, null),
          new Sample(
              "POST", "/restante/v1/admin/prune", ADMINISTRATOR, "{\"maxAgeSeconds\":31536000}"),
          new Sample(
              "POST",
              CHANGES,
              ADMINISTRATOR,
              "{\"domain\":\"{home}\",\"mailboxPattern\":\"none.*\",\"ttlSeconds\":3600}"),
          new Sample("GET", CHANGES, ADMINISTRATOR, null),
          new Sample("GET", CHANGES + "/{change}", ADMINISTRATOR, null),
          new Sample(
              "POST",
              CHANGES + "/{change}/apply",
              ADMINISTRATOR,
              "{\"confirmationToken\":\"{confirmation}\"}"),
          new Sample("POST", "/restante/v1/admin/check", ADMINISTRATOR, "{\"domain\":\"{home}\"}"),
          new Sample(
              "POST",
              "/restante/v1/admin/check/repair",
              ADMINISTRATOR,
              "{\"domain\":\"{home}\",\"mailbox\":\"stays\"}"),
          new Sample("POST", "/restante/v1/admin/restored", ADMINISTRATOR, "{\"skip\":1}"),
          new Sample("GET", "/restante/v1/admin/dispatch", ADMINISTRATOR, null),
          new Sample("POST", PAUSE.template(), ADMINISTRATOR, null),
          new Sample("POST", "/restante/v1/admin/dispatch/resume", ADMINISTRATOR, null),
          new Sample("GET", "/restante/v1/metrics", ADMINISTRATOR, null),
          new Sample("POST", "/restante/v1/admin/upgrade/complete", ADMINISTRATOR, null),
          new Sample(
              "PUT",
              "/restante/v1/admin/issuer",
              ADMINISTRATOR,
              "{\"issuer\":\"" + IdentityProvider.ISSUER + "\",\"subjects\":\"KEEP\"}"),
          new Sample("GET", "/restante/v1/admin/nodes", ADMINISTRATOR, null),
          new Sample("GET", CONNECTIONS, ADMINISTRATOR, null),
          new Sample("DELETE", CLOSE.template(), ADMINISTRATOR, null),
          new Sample("GET", "/restante/v1/admin/beans", ADMINISTRATOR, null),
          new Sample("GET", "/restante/v1/admin/artemis/queues", ADMINISTRATOR, null),
          new Sample(
              "POST",
              MOVE.template(),
              ADMINISTRATOR,
              "{\"brokerId\":\"{broker}\",\"queue\":\"jms.queue.ExpiryQueue\",\"dryRun\":true}"),
          new Sample("GET", COMMITS, ADMINISTRATOR, null),
          new Sample("POST", COMMITS + "/{commit}/finish", ADMINISTRATOR, null),
          new Sample("POST", COMMITS + "/{commit}/abort", ADMINISTRATOR, null),
          new Sample("GET", "/restante/v1/admin/audit", ADMINISTRATOR, null),
          new Sample("GET", "/restante/v1/admin/encryption", ADMINISTRATOR, null),
          new Sample("GET", "/restante/v1/admin/outbox", ADMINISTRATOR, null),
          new Sample("POST", "/restante/v1/admin/outbox/{event}/retry", ADMINISTRATOR, null),
          new Sample("GET", "/restante/v1/domains", ADMINISTRATOR, null),
          new Sample("PUT", "/restante/v1/domains/{domain}", ADMINISTRATOR, "{}"),
          new Sample("DELETE", DELETE_DOMAIN.template(), ADMINISTRATOR, null),
          new Sample("GET", "/restante/v1/principals", ADMINISTRATOR, null),
          new Sample(
              "POST",
              "/restante/v1/principals",
              ADMINISTRATOR,
              "{\"name\":\"{messageId}\",\"kind\":\"DEVICE\"}"),
          new Sample("GET", PRINCIPAL, ADMINISTRATOR, null),
          new Sample("GET", PRINCIPAL + "/dependents", ADMINISTRATOR, null),
          new Sample("DELETE", PRINCIPAL, ADMINISTRATOR, null),
          new Sample(
              "PUT",
              PRINCIPAL + "/subject",
              ADMINISTRATOR,
              "{\"subject\":\"subject.of.{principal}\"}"),
          new Sample("DELETE", PRINCIPAL + "/subject", ADMINISTRATOR, null),
          new Sample("GET", PRINCIPAL + "/grants", ADMINISTRATOR, null),
          new Sample("PUT", PRINCIPAL + "/grants", ADMINISTRATOR, "{\"grants\":[]}"),
          new Sample("GET", PRINCIPAL + "/tokens", ADMINISTRATOR, null),
          new Sample("POST", PRINCIPAL + "/tokens", ADMINISTRATOR, "{}"),
          new Sample("DELETE", PRINCIPAL + "/tokens/{token}", ADMINISTRATOR, null));

  private AdministrationCalls() {}

  /**
   * Opens an AMQP connection or prepares a commit if the route ends one, and returns its parameter.
   * Returns the broker for a move.
   */
  public static Map<String, String> endedBy(Route route) {
    if (route.template().startsWith(COMMITS + "/")) {
      return Map.of("commit", StuckCommit.store());
    }
    if (route.equals(MOVE)) {
      Reply queues = TestDomain.newDomain().admin().get("/admin/artemis/queues").expect(200);
      return Map.of("broker", queues.json().at("/items/0/brokerId").asText());
    }
    if (route.equals(DELETE_DOMAIN)) {
      return Map.of("domain", TestDomain.newDomain().domain());
    }
    return route.equals(CLOSE)
        ? Map.of("connection", new AmqpClient(TestServer.adminToken()).id())
        : Map.of();
  }

  /** Adds the {@link #parameters} only if the request of the route has one of them. */
  public static Map<String, String> parametersFor(
      Route route, TestDomain fixture, RestClient caller, Map<String, String> own) {
    return ApiCalls.needs(route, "home", "change", "event")
        ? parameters(fixture, caller, own)
        : new HashMap<>(own);
  }

  /**
   * Adds the parameters that the routes for administrators need. For this, it creates a mailbox
   * {@code stays}, previews a retention change as the caller, and stores a dead outbox event.
   */
  public static Map<String, String> parameters(
      TestDomain fixture, RestClient caller, Map<String, String> own) {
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
}
