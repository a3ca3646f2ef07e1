package io.restante.test.route;

import io.restante.test.encryption.StoredBodies;
import io.restante.test.fixture.TestDomain;
import io.restante.test.mailbox.RestMailbox;
import java.util.List;
import java.util.Map;

/** The requests for mailboxes. */
public final class MailboxCalls {
  private static final String SUBMIT = "mailbox:submit";
  private static final String RECEIVE = "mailbox:receive";
  private static final String MANAGE = "mailbox:manage";
  private static final String INSPECT = "mailbox:inspect";
  private static final String ADMIN = "admin";
  private static final String MAILBOX = "/restante/v1/domains/{domain}/mailboxes/{mailbox}";
  public static final String STATUS = MAILBOX + "/envelopes/status";
  private static final String ENROL = "device:enrol";
  private static final String DEVICES = "/restante/v1/domains/{domain}/devices";
  static final String DEVICE_ERASURES = "/restante/v1/domains/{domain}/device-erasures";
  private static final String QUARANTINE = MAILBOX + "/quarantine";
  private static final String WEBHOOK = MAILBOX + "/webhook";
  public static final String FORWARD = MAILBOX + "/forward";
  private static final String QUEUE = "{\"queue\":\"target\"}";
  static final String DOMAIN_WEBHOOK = "/restante/v1/domains/{domain}/webhook";
  private static final String TARGET = "{\"url\":\"http://127.0.0.1:9/\"}";
  private static final String IDENTITY = "{\"sender\":\"{sender}\",\"messageId\":\"{messageId}\"";

  static final List<Sample> SAMPLES =
      List.of(
          new Sample(
              "POST",
              "/restante/v1/domains/{domain}/envelopes",
              SUBMIT,
              "{\"items\":[{\"mailbox\":\"{mailbox}\",\"messageId\":\"batch\",\"body\":\"\"}]}"),
          new Sample(
              "POST",
              "/restante/v1/domains/{domain}/commands",
              SUBMIT,
              "{\"envelopes\":[{\"mailbox\":\"{mailbox}\",\"messageId\":\"atomic\",\"body\":\"\"}]}"),
          new Sample("GET", "/restante/v1/domains/{domain}/mailboxes", MANAGE, null),
          new Sample("GET", "/restante/v1/domains/{domain}/stale-mailboxes", MANAGE, null),
          new Sample("GET", "/restante/v1/domains/{domain}/dependents", MANAGE, null),
          new Sample("GET", DEVICES, MANAGE, null),
          new Sample("POST", DEVICES, ENROL, "{\"items\":[{\"name\":\"{device}\"}]}"),
          new Sample("PUT", DEVICES + "/{device}", ENROL, "{\"submitTo\":[\"team-*\"]}"),
          new Sample("GET", DEVICES + "/{device}", ENROL, null),
          new Sample("DELETE", DEVICES + "/{device}", "device:erase", null),
          new Sample("POST", DEVICE_ERASURES, "device:erase", "{\"names\":[\"{device}\"]}"),
          new Sample("GET", MAILBOX + "/samples", MANAGE, null),
          new Sample("PUT", MAILBOX, MANAGE, "{\"maxPendingCount\":7}"),
          new Sample("GET", MAILBOX, MANAGE, null),
          new Sample("DELETE", MAILBOX, MANAGE, null),
          new Sample(
              "POST", MAILBOX + "/envelopes", SUBMIT, "{\"messageId\":\"single\",\"body\":\"\"}"),
          new Sample("GET", MAILBOX + "/envelopes", RECEIVE, null),
          new Sample("GET", MAILBOX + "/envelopes/count", RECEIVE, null),
          new Sample("GET", STATUS, INSPECT, null),
          new Sample("GET", "/restante/v1/domains/{domain}/pending-envelopes", INSPECT, null),
          new Sample(
              "POST", MAILBOX + "/acknowledgements", RECEIVE, "{\"items\":[" + IDENTITY + "}]}"),
          new Sample(
              "POST",
              MAILBOX + "/silent-acknowledgements",
              RECEIVE,
              "{\"items\":[" + IDENTITY + "}]}"),
          new Sample("POST", MAILBOX + "/discards", RECEIVE, IDENTITY + ",\"reason\":\"OTHER\"}"),
          new Sample("POST", MAILBOX + "/drain", RECEIVE, null),
          new Sample("PUT", WEBHOOK, RECEIVE, TARGET),
          new Sample("GET", WEBHOOK, RECEIVE, null),
          new Sample("DELETE", WEBHOOK, RECEIVE, null),
          new Sample("PUT", FORWARD, MANAGE, QUEUE),
          new Sample("GET", FORWARD, MANAGE, null),
          new Sample("DELETE", FORWARD, MANAGE, null),
          new Sample("GET", "/restante/v1/domains/{domain}/mailbox-forwards", MANAGE, null),
          new Sample("PUT", DOMAIN_WEBHOOK, ADMIN, TARGET),
          new Sample("GET", DOMAIN_WEBHOOK, ADMIN, null),
          new Sample("DELETE", DOMAIN_WEBHOOK, ADMIN, null),
          new Sample("GET", MAILBOX + "/events", RECEIVE, null),
          new Sample("POST", MAILBOX + "/envelopes/{sequence}/quarantine", ADMIN, null),
          new Sample("GET", MAILBOX + "/senders", MANAGE, null),
          new Sample(
              "POST",
              MAILBOX + "/senders/discard",
              ADMIN,
              "{\"sender\":\"{sender}\",\"throughSequence\":1}"),
          new Sample("GET", QUARANTINE, ADMIN, null),
          new Sample("POST", QUARANTINE + "/{sequence}/release", ADMIN, null),
          new Sample("DELETE", QUARANTINE + "/{sequence}", ADMIN, null));

  private MailboxCalls() {}

  /** Creates a domain with a webhook. It has no mailbox, so the webhook is never called. */
  static String domainWithWebhook(TestDomain fixture) {
    String domain = TestDomain.newDomain(fixture.admin()).domain();
    fixture.admin().put("/domains/" + domain + "/webhook", TARGET).expect(201);
    return domain;
  }

  /**
   * Creates a mailbox in which the route succeeds. It has an envelope {@code mail}, unless the
   * route deletes the mailbox or is one of its forward.
   */
  public static RestMailbox mailboxFor(Route route, TestDomain fixture) {
    if (route.template().equals(FORWARD)) {
      return forwarded(fixture);
    }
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

  private static RestMailbox forwarded(TestDomain fixture) {
    RestMailbox mailbox = fixture.mailbox(Map.of("retention", "UNTIL_FINALIZED"));
    fixture.admin().put("/domains/" + fixture.domain() + "/queues/target", Map.of());
    fixture.admin().put(mailbox.path() + "/forward", QUEUE).expect(201);
    return mailbox;
  }
}
