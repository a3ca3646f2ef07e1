package io.restante.test.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import io.restante.test.route.ApiCalls;
import io.restante.test.route.MailboxCalls;
import io.restante.test.route.Route;
import io.restante.test.route.ScheduleCalls;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The routes of mailboxes, schedules and sagas, for callers with the needed grant and for callers
 * with others.
 */
class GrantedRoutesIT {

  private static final String[] CAPABILITIES = {
    "mailbox:submit", "mailbox:receive", "mailbox:manage"
  };
  private static final String UNKNOWN = "unknown.mailbox";

  private static TestDomain own;
  private static TestDomain foreign;
  private static String administrator;
  private static RestClient administratorOfOwn;

  @BeforeAll
  static void makeDomains() {
    own = TestDomain.newDomain();
    foreign = TestDomain.newDomain();
    administrator = RestClient.admin().get("/whoami").text("principalId");
    administratorOfOwn = own.principal(own.grant("admin", "*")).client();
  }

  static Stream<Route> routes() {
    return ApiDocument.routes().stream().filter(Route::isOfMailbox);
  }

  private static RestMailbox mailboxWithMail(TestDomain fixture) {
    RestMailbox mailbox = fixture.mailbox();
    mailbox.submit("mail").expect(201);
    return mailbox;
  }

  private static Map<String, String> at(String domain, String mailbox) {
    return Map.of(
        "domain", domain, "mailbox", mailbox, "sender", administrator, "messageId", "mail");
  }

  private static Map<String, String> at(RestMailbox mailbox) {
    return at(mailbox.domain(), mailbox.name());
  }

  /** MailboxForwardIT tests the three grants of a new forward. */
  static Stream<Route> routesWithOneGrant() {
    return routes().filter(route -> !route.equals(new Route("PUT", MailboxCalls.FORWARD)));
  }

  @ParameterizedTest
  @MethodSource("routesWithOneGrant")
  void grantOnTheMailboxIsEnough(Route route) {
    RestMailbox mailbox = MailboxCalls.mailboxFor(route, own);
    TestPrincipal caller =
        own.principal(own.grant(ApiCalls.capability(route), "mailboxes/" + mailbox.name()));

    Reply reply = ApiCalls.send(caller.client(), route, at(mailbox));

    assertThat(reply.status()).as(reply.toString()).isBetween(200, 204);
  }

  @ParameterizedTest
  @MethodSource("routes")
  void mailboxWithoutAGrantLooksUnknown(Route route) {
    RestMailbox mailbox = mailboxWithMail(own);
    TestPrincipal caller = own.principal(own.grant(ApiCalls.capability(route), "mailboxes/other"));

    Reply foreignMailbox = ApiCalls.send(caller.client(), route, at(mailbox));
    Reply unknownMailbox = ApiCalls.send(caller.client(), route, at(own.domain(), UNKNOWN));
    Reply unknownDomain = ApiCalls.send(caller.client(), route, at("no.such.domain", UNKNOWN));

    Refusals.require(foreignMailbox, 404, "NOT_FOUND");
    Refusals.require(unknownMailbox, 404, "NOT_FOUND");
    assertThat(Refusals.withoutRequestId(unknownMailbox))
        .isEqualTo(Refusals.withoutRequestId(foreignMailbox));
    assertThat(Refusals.withoutRequestId(unknownDomain))
        .isEqualTo(Refusals.withoutRequestId(foreignMailbox));
    assertUntouched(mailbox);
  }

  @ParameterizedTest
  @MethodSource("routes")
  void mailboxOfAnotherDomainLooksUnknown(Route route) {
    RestMailbox mailbox = mailboxWithMail(foreign);

    Reply foreignDomain = ApiCalls.send(administratorOfOwn, route, at(mailbox));
    Reply unknownDomain = ApiCalls.send(administratorOfOwn, route, at("no.such.domain", "x"));

    Refusals.require(foreignDomain, 404, "NOT_FOUND");
    assertThat(Refusals.withoutRequestId(unknownDomain))
        .isEqualTo(Refusals.withoutRequestId(foreignDomain));
    assertUntouched(mailbox);
  }

  @ParameterizedTest
  @MethodSource("routes")
  void callerWithOnlyOtherCapabilitiesIsForbidden(Route route) {
    RestMailbox mailbox = mailboxWithMail(own);
    TestPrincipal caller =
        own.principal(
            Stream.of(CAPABILITIES)
                .filter(capability -> !capability.equals(ApiCalls.capability(route)))
                .filter(capability -> !isForSendersToo(route, capability))
                .map(capability -> own.grant(capability, "mailboxes/*"))
                .toArray(TestDomain.Grant[]::new));

    Reply present = ApiCalls.send(caller.client(), route, at(mailbox));
    Reply absent = ApiCalls.send(caller.client(), route, at(own.domain(), UNKNOWN));

    Refusals.require(present, 403, "FORBIDDEN");
    Refusals.require(absent, 403, "FORBIDDEN");
    assertThat(Refusals.withoutRequestId(absent)).isEqualTo(Refusals.withoutRequestId(present));
    assertUntouched(mailbox);
  }

  /** EnvelopeStatusIT tests what a sender finds. */
  private static boolean isForSendersToo(Route route, String capability) {
    return route.template().equals(MailboxCalls.STATUS) && capability.equals("mailbox:submit");
  }

  @Test
  void inspectorReadsNoBodyAndChangesNothing() {
    RestMailbox mailbox = mailboxWithMail(own);
    RestClient inspector = own.principal(own.grant("mailbox:inspect", mailbox.resource())).client();
    List<Route> allowed =
        Stream.of("", "/samples", "/senders", "/envelopes/count", "/envelopes/status")
            .map(
                path ->
                    new Route("GET", "/restante/v1/domains/{domain}/mailboxes/{mailbox}" + path))
            .toList();

    assertThat(routes())
        .containsAll(allowed)
        .allSatisfy(
            route ->
                ApiCalls.send(inspector, route, at(mailbox))
                    .expect(allowed.contains(route) ? 200 : 403));

    Reply heads = mailbox.as(inspector).pull("content=false");
    assertThat(RestMailbox.ids(heads)).containsExactly("mail");
    assertThat(heads.json().findValues("body")).isEmpty();
    Reply list = inspector.get("/domains/" + own.domain() + "/mailboxes").expect(200);
    assertThat(list.json().findValuesAsText("mailbox")).containsExactly(mailbox.name());
    assertThat(mailbox.get().json().has("receiverSeenAt")).isFalse();
    assertUntouched(mailbox);
  }

  @ParameterizedTest
  @MethodSource("routes")
  void adminGrantForTheDomainIsEnough(Route route) {
    RestMailbox mailbox = MailboxCalls.mailboxFor(route, own);

    Reply reply = ApiCalls.send(administratorOfOwn, route, at(mailbox));

    assertThat(reply.status()).as(reply.toString()).isBetween(200, 204);
  }

  static Stream<Route> routesOfSchedulesAndSagas() {
    return ApiDocument.routes().stream().filter(ScheduleCalls::covers);
  }

  @ParameterizedTest
  @MethodSource("routesOfSchedulesAndSagas")
  void scheduleOrSagaNeedsItsOwnGrant(Route route) {
    RestQueue target = RestQueue.in(own, Map.of());
    Map<String, String> known = ScheduleCalls.create(target, "text");
    String needed = ApiCalls.capability(route);
    boolean ofSaga = needed.equals("saga:manage");
    String list = ofSaga ? "sagas/" : "schedules/";
    String path = ofSaga ? ScheduleCalls.saga(target) : ScheduleCalls.schedule(target);
    String before = own.admin().get(path).expect(200).text();

    RestClient otherKind = producerWith(ofSaga ? "schedule:manage" : "saga:manage", "*");
    Refusals.require(ApiCalls.send(otherKind, route, known), 403, "FORBIDDEN");
    RestClient otherName = producerWith(needed, list + "other");
    Reply hidden = ApiCalls.send(otherName, route, known);
    Reply unknown = ApiCalls.send(otherName, route, Map.of("domain", own.domain()));
    Refusals.require(hidden, 404, "NOT_FOUND");
    assertThat(Refusals.withoutRequestId(hidden)).isEqualTo(Refusals.withoutRequestId(unknown));
    assertThat(own.admin().get(path).text()).isEqualTo(before);
    assertThat(target.counter("storedMessages")).isZero();

    Reply granted = ApiCalls.send(producerWith(needed, list + target.name()), route, known);
    assertThat(granted.status()).as(granted.toString()).isBetween(200, 204);
  }

  private static RestClient producerWith(String capability, String resource) {
    return own.principal(
            own.grant("queue:enqueue", "queues/*"),
            own.grant("queue:read", "queues/*"),
            own.grant(capability, resource))
        .client();
  }

  private static void assertUntouched(RestMailbox mailbox) {
    assertThat(Rows.envelopes(mailbox.domain(), mailbox.name())).isEqualTo(1);
    assertThat(Rows.mailbox(mailbox.domain(), mailbox.name()))
        .containsEntry("pending_count", 1L)
        .containsEntry("next_sequence", 2L)
        .containsEntry("max_pending_count", 1000L);
  }
}
