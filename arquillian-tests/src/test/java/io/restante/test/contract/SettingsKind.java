package io.restante.test.contract;

import io.restante.test.fixture.TestDomain;
import io.restante.test.route.ScheduleCalls;
import java.util.List;
import java.util.Map;

/** Each kind of settings that has an ETag, with the requests that set them. */
enum SettingsKind {
  QUEUE("queues/a", "queues"),
  MAILBOX("mailboxes/a", "mailboxes"),
  TOPIC("topics/a", "topics"),
  COLLECTION("collections/a", "collections"),
  GROUP("topics/parent/groups/a", "topics/parent/groups"),
  SCHEDULE("schedules/a", "schedules"),
  FORWARD("queues/parent/forward", "forwards"),
  MAILBOX_FORWARD("mailboxes/kept/forward", "mailbox-forwards"),
  QUEUE_PUSH("queues/parent/push", "pushes"),
  GROUP_PUSH("topics/parent/groups/parent/push", "pushes"),
  WEBHOOK("mailboxes/parent/webhook", null),
  DOMAIN_WEBHOOK("webhook", null),
  DEVICE("devices/a", null);

  private final String path;
  private final String list;

  SettingsKind(String path, String list) {
    this.path = path;
    this.list = list;
  }

  /** Returns a domain with the resources to which the settings belong or refer. */
  static TestDomain withParents(TestDomain domain) {
    for (String parent :
        List.of(
            "queues/parent",
            "queues/target",
            "mailboxes/parent",
            "topics/parent",
            "topics/parent/groups/parent")) {
      domain.admin().put(base(domain) + parent, "{}").expect(201);
    }
    domain
        .admin()
        .put(base(domain) + "mailboxes/kept", Map.of("retention", "UNTIL_FINALIZED"))
        .expect(201);
    return domain;
  }

  String path(TestDomain domain) {
    return base(domain) + path;
  }

  /** Returns the path of the list that has the resource, or null. */
  String list(TestDomain domain) {
    return list == null ? null : base(domain) + list;
  }

  /** Returns settings that differ for each positive number. */
  Map<String, ?> settings(TestDomain domain, int number, String url) {
    return switch (this) {
      case QUEUE -> Map.of("maxAttempts", number, "retryFactor", 1.1, "deadLetterQueue", "target");
      case MAILBOX -> Map.of("maxPendingCount", number);
      case TOPIC -> Map.of("maxGroups", number);
      case COLLECTION -> Map.of("maxRecords", number);
      case GROUP -> Map.of("maxAttempts", number, "deadLetterQueue", "target");
      case SCHEDULE ->
          Map.of(
              "at",
              ScheduleCalls.NEVER,
              "from",
              "2026-01-01T00:00:00Z",
              "graceSeconds",
              60 + number,
              "send",
              Map.of("queue", "target", "payload", 1));
      case FORWARD -> Map.of("domain", domain.domain(), "queue", "target", "prefix", "p" + number);
      case MAILBOX_FORWARD -> {
        domain.admin().put(base(domain) + "queues/target" + number, "{}");
        yield Map.of("queue", "target" + number);
      }
      case QUEUE_PUSH, GROUP_PUSH, WEBHOOK, DOMAIN_WEBHOOK -> Map.of("url", url + number);
      case DEVICE -> Map.of("mailbox", MAILBOX.settings(domain, number, url));
    };
  }

  private static String base(TestDomain domain) {
    return "/domains/" + domain.domain() + "/";
  }
}
