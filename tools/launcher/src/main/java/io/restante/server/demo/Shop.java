package io.restante.server.demo;

import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * The producers and consumers of the shop. Some orders fail, an invoice blocks its customer, and no
 * consumer receives from the queue {@code shipping}. Refusals are ignored, because an operator may
 * pause, delete or forbid anything. The quotas of the resources limit the stored data.
 */
public final class Shop {
  private static final List<String> ARTICLES = List.of("lamp", "chair", "table", "shelf", "rug");
  private static final int CUSTOMERS = 12;

  private final Random random = new Random(1);
  private final InstantSource clock;
  private final ShopClient web;
  private final ShopClient orders;
  private final ShopClient billing;

  /** Ids begin with the time, so that those of a later run are new. */
  private long number = Instant.now().getEpochSecond() % 10_000_000 * 100;

  private long steps;

  /**
   * Creates the shop in a domain.
   *
   * @param api the URL that ends with {@code /v1}
   * @param clock the time of the server
   */
  public Shop(URI api, String adminToken, String domain, InstantSource clock) {
    this.clock = clock;
    HttpClient http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(5))
            .build();
    ShopSetup setup = new ShopSetup(new ShopClient(http, api, adminToken, domain));
    setup.createResources(clock.instant());
    web =
        setup.principal(
            "web",
            "APPLICATION",
            "queue:enqueue queues/*",
            "protected:write queues/payments",
            "topic:publish topics/*",
            "mailbox:submit mailboxes/*",
            "record:write collections/stock",
            "saga:manage sagas/*");
    orders =
        setup.principal(
            "orders",
            "APPLICATION",
            "queue:consume queues/orders.*",
            "group:consume topics/prices/groups/search",
            "mailbox:receive mailboxes/courier-1");
    billing =
        setup.principal(
            "billing",
            "APPLICATION",
            "queue:consume queues/invoices",
            "queue:consume queues/payments",
            "queue:consume queues/reports",
            "group:consume topics/prices/groups/billing");
  }

  /** Does the work of one second. */
  public void step() {
    int busy = 2 + (int) Math.round(2 + 2 * Math.sin(steps / 90.0)) + random.nextInt(3);
    send("orders.eu", "order", busy);
    send("orders.us", "order", busy / 3);
    send("payments", "payment", 1);
    send("invoices", "invoice", 1);
    String article = ARTICLES.get(random.nextInt(ARTICLES.size()));
    web.post(
        "topics/prices/events",
        "{'eventId':'price-%d','type':'price.changed','key':'%s','payload':{'cents':%d}}"
            .formatted(++number, article, 900 + random.nextInt(9_000)));
    if (steps % 5 == 0) {
      doRareWork(article);
    }
    if (steps % 3 == 0) {
      consume(
          orders,
          "queues/orders.eu",
          0.04,
          "PAYMENT_TIMEOUT",
          "The bank has not answered within 5 s");
    } else {
      consume(
          orders, "queues/orders.eu", 0.05, "NO_STOCK", "The warehouse has none of the article");
    }
    consume(orders, "queues/orders.us", 0.01, "NO_STOCK", "The warehouse has none of the article");
    consume(
        billing,
        "queues/payments",
        steps == 0 ? 1 : 0.002,
        "CARD_DECLINED",
        "The issuer has declined the card");
    consume(
        billing,
        "queues/invoices",
        steps == 0 ? 1 : 0,
        "WRONG_ADDRESS",
        "The postal code does not exist");
    consume(billing, "queues/reports", 0, "", "");
    consume(orders, "topics/prices/groups/search", 0, "", "");
    consume(
        billing,
        "topics/prices/groups/billing",
        steps == 0 ? 1 : 0.01,
        "UNKNOWN_TAX",
        "The article has no tax class");
    steps++;
  }

  private void doRareWork(String article) {
    for (String queue : List.of("shipping", "newsletter", "export")) {
      send(queue, queue, 1);
    }
    for (String mailbox : List.of("courier-1", "courier-2")) {
      web.post(
          "mailboxes/" + mailbox + "/envelopes",
          "{'messageId':'parcel-%d','body':'cGFyY2Vs'}".formatted(++number));
    }
    orders.post("mailboxes/courier-1/drain?limit=1", null);
    web.send(
        "PUT",
        "collections/stock/records/" + article,
        "{'value':{'count':%d}}".formatted(random.nextInt(40)));
    if (steps % 600 == 0) {
      beginCheckout(Duration.ofSeconds(3));
      beginCheckout(Duration.ofDays(1));
    }
  }

  private void beginCheckout(Duration limit) {
    String saga =
        "{'data':{'paid':false},'steps':[{'step':'reserve','undo':{'queue':'reports','payload':{'release':1}}}],"
            + "'deadline':{'at':'%s','send':{'queue':'reports','payload':{'overdue':true}}}}";
    web.send(
        "PUT",
        "sagas/checkout-" + ++number,
        saga.formatted(clock.instant().plus(limit)),
        "If-None-Match",
        "*");
  }

  private void send(String queue, String kind, int messages) {
    List<String> items = new ArrayList<>();
    for (int i = 0; i < messages; i++) {
      int customer = 4_700 + random.nextInt(CUSTOMERS);
      items.add(
          "{'queue':'%s','messageId':'%s-%d',%s'headers':{'channel':'web'},'payload':{'customer':%d,'article':'%s'%s}}"
              .formatted(
                  queue,
                  kind,
                  ++number,
                  queue.equals("invoices") ? "'orderingKey':'customer-" + customer + "'," : "",
                  customer,
                  ARTICLES.get(random.nextInt(ARTICLES.size())),
                  queue.equals("payments") ? ",'card':'0000 0000 0000 0000'" : ""));
    }
    web.post("messages", "{'items':[" + String.join(",", items) + "]}");
  }

  /** Receives a few messages or events. A share of them fails for good. */
  private void consume(
      ShopClient consumer, String path, double failing, String reason, String detail) {
    String request = path.startsWith("queues/") ? "{'maxMessages':7}" : "{'maxEvents':7}";
    Map<Boolean, List<String>> failed =
        consumer.post(path + "/receive", request).all("token").stream()
            .collect(Collectors.partitioningBy(token -> random.nextDouble() < failing));
    settle(consumer, path + "/deliveries/ack", failed.get(false), "");
    settle(
        consumer,
        path + "/deliveries/nack",
        failed.get(true),
        ",'final':true,'reason':'%s','detail':'%s'".formatted(reason, detail));
  }

  private static void settle(ShopClient consumer, String path, List<String> tokens, String fields) {
    if (!tokens.isEmpty()) {
      String items =
          tokens.stream()
              .map(token -> "{'token':'" + token + "'" + fields + "}")
              .collect(Collectors.joining(","));
      consumer.post(path, "{'items':[" + items + "]}");
    }
  }
}
