package io.restante.server.demo;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates the resources and the principals of the shop. It also works on the data of an earlier
 * run.
 */
record ShopSetup(ShopClient admin) {
  private static final String RETRIES =
      "'maxAttempts':2,'retryBaseMillis':1000,'retryMaxMillis':1000";

  void createResources(Instant now) {
    admin.put("/domains/" + admin.domain(), "{}");
    createQueues();
    admin.put("topics/prices", "{'maxEvents':50000,'whenFull':'DROP_OLDEST','pinSeconds':86400}");
    for (String group : List.of("search", "billing", "analytics")) {
      admin.put("topics/prices/groups/" + group, "{'maxAttempts':1}");
    }
    admin.put("mailboxes/courier-1", "{}");
    admin.put("mailboxes/courier-2", "{'maxPendingCount':50}");
    admin.put("collections/stock", "{'maxRecords':100}");
    createSchedules(now);
    ShopClient night = principal("night-shift", "OPERATOR", "mailbox:manage mailboxes/*");
    night.send("PUT", "mailboxes/courier-3", "{}");
    night.send("DELETE", "mailboxes/courier-3", null);
  }

  private void createQueues() {
    for (String queue : List.of("orders.eu", "orders.us", "reports")) {
      admin.put("queues/" + queue, "{" + RETRIES + "}");
    }
    admin.put("queues/payments", "{" + RETRIES + ",'protected':{'fields':['/card']}}");
    admin.put(
        "queues/invoices", "{" + RETRIES + ",'ordering':'STRICT_PER_KEY','parkedHead':'BLOCK'}");
    admin.put("queues/shipping", "{}");
    admin.put("queues/newsletter", "{}");
    admin.post("queues/newsletter/pause", null).require();
    admin.put("queues/archive", "{'maxStoredMessages':1}");
    admin.post("queues/archive/messages", "{'messageId':'first','payload':{}}");
    admin.put("queues/export", "{}");
    admin.put(
        "queues/export/forward", "{'domain':'%s','queue':'archive'}".formatted(admin.domain()));
  }

  private void createSchedules(Instant now) {
    admin.put(
        "schedules/nightly-report",
        "{'cron':'30 2 * * *','timeZone':'Europe/Berlin','send':{'queue':'reports','payload':{'report':'sales'}}}");
    admin.put(
        "schedules/stock-count",
        "{'every':'PT1M','send':{'queue':'reports','payload':{'report':'stock'}}}");
    admin.put("schedules/archive-run", "{'every':'PT10S','send':{'queue':'archive','payload':{}}}");
    admin.post(
        "schedules/nightly-report/backfill",
        "{'from':'%s','to':'%s'}".formatted(now.minus(Duration.ofDays(3)), now));
  }

  /**
   * Returns a principal with a new token. An existing one keeps its grants, because an operator may
   * have changed them.
   *
   * @param grants each is a capability and a resource
   */
  ShopClient principal(String role, String kind, String... grants) {
    String name = admin.domain() + "-" + role;
    ShopClient.Answer created =
        admin.post("/principals", "{'name':'%s','kind':'%s'}".formatted(name, kind));
    boolean isNew = created.status() == 201;
    ShopClient.Answer found =
        isNew ? created : admin.send("GET", "/principals?limit=1&prefix=" + name, null).require();
    String path = "/principals/" + found.all("principalId").get(0);
    if (isNew) {
      String list =
          Stream.of(grants)
              .map(grant -> grant.split(" ", 2))
              .map(
                  grant ->
                      "{'domain':'%s','capability':'%s','resource':'%s'}"
                          .formatted(admin.domain(), grant[0], grant[1]))
              .collect(Collectors.joining(","));
      admin
          .send("PUT", path + "/grants", "{'grants':[" + list + "]}", "If-Match", "\"1\"")
          .require();
    }
    return admin.as(admin.post(path + "/tokens", "{'label':'demo'}").require().all("token").get(0));
  }
}
