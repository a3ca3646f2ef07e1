package io.restante.test.ctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.restante.test.encryption.StoredBodies;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.TestServer;
import io.restante.test.inbox.InboxRows;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.request.Rows;
import io.restante.test.retention.Changes;
import io.restante.test.topic.RestTopic;
import io.restante.test.webhook.WebhookReceiver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each route that writes has a command, or a reason why no operator needs it. */
@Tag("slow")
class WriteRoutesIT {
  private static final Map<String, String> WITHOUT_A_COMMAND =
      Map.of(
          "POST .*domain}/(messages|events|envelopes|receive)",
              "Batches over many resources. The commands send and receive take one resource.",
          "POST .*/devices", "The batch of a sign-up service. device enrol takes one device.",
          "POST .*/deliveries/(nack|renew)", "Only the consumer that has a lease needs them.",
          "POST .*/(discards|drain|silent-acknowledgements)",
              "Only a receiver needs them. receive acknowledges.",
          "PUT .*/(records|sagas)/[^/]+", "Records and sagas are the state of applications.",
          "POST .*/operator/sign-in", "Only a browser can sign in at an identity provider.");

  private final TestDomain domain = TestDomain.newDomain();
  @TempDir Path directory;
  private Ctl ctl;

  @Test
  void eachWriteRouteHasACommandOrAReason() throws IOException {
    try (RecordingProxy proxy = new RecordingProxy(TestServer.baseUri());
        WebhookReceiver endpoint = WebhookReceiver.start()) {
      ctl = Ctl.of(domain, directory).with("RESTANTE_URL", proxy.uri().toString());
      queues();
      pushes(endpoint);
      topics(endpoint);
      mailboxes(endpoint);
      fullMailbox();
      mailboxForward();
      schedulesAndSagas();
      recordsAndInboxes();
      principals();
      proxy.refuseWrites();
      installation();

      List<String> routes = writeRoutes();
      List<String> unused =
          routes.stream()
              .filter(
                  route ->
                      proxy.writes().stream()
                          .noneMatch(write -> write.matches(route.replaceAll("\\{\\w+}", "[^/]+"))))
              .toList();
      assertThat(routes).hasSizeGreaterThan(90);
      assertThat(unused)
          .filteredOn(route -> WITHOUT_A_COMMAND.keySet().stream().noneMatch(route::matches))
          .isEmpty();
      WITHOUT_A_COMMAND.forEach(
          (pattern, reason) ->
              assertThat(unused).as(reason).anyMatch(route -> route.matches(pattern)));
    }
  }

  private void queues() {
    RestQueue queue = RestQueue.named(domain, "orders");
    ctl.ok("create domain " + TestDomain.unique("ctl"));
    ctl.ok("create queue orders");
    prints("set queue orders maxAttempts=1 maxDeadLetterMessages=3", "maxAttempts: 5 -> 1");
    Stream.of("..", "a/b", "m3", "m4").forEach(id -> ctl.ok("send orders [1.10] --id " + id));
    queue.parkAll();
    assertThat(ctl.ok("show message orders .."))
        .contains("It is a dead letter")
        .doesNotContain("1.10");
    prints("show message orders .. --payload", "1.10");
    prints("dead-letters discard orders --id .. --yes", "Discarded 1 dead letter");
    prints("message park orders m4", "Parked m4");
    ctl.ok("dead-letters redrive orders --id a/b");
    prints("message cancel orders a/b --yes", "Cancelled a/b");
    ctl.ok("dead-letters redrive orders --all");
    String job = ctl.json("list redrives orders").findValue("jobId").asText();
    prints("dead-letters stop orders " + job, "Stopped");
    ctl.ok("create queue invoices");
    ctl.ok("set queue invoices maxAttempts=1 maxDeadLetterMessages=2");
    Stream.of("i1", "i2", "i3").forEach(id -> ctl.ok("send invoices 1 --id " + id));
    RestQueue.named(domain, "invoices").parkAll();
    prints("dead-letters discard invoices --all --yes", "Discarded 3 dead letters");
    assertThat(RestQueue.named(domain, "invoices").counter("storedMessages")).isZero();
    ctl.ok("delete queue invoices --yes");
    ctl.ok("pause queue orders");
    prints("show message orders m3", "The queue is paused");
    ctl.ok("resume queue orders");
    prints("receive orders --no-ack", "[1.10]");
    prints("receive orders", "[1.10]");
    ctl.ok("send orders 1 --id late --not-before 10m");
    prints("show message orders late", "It is delayed until");
    prints("purge orders --yes", "Purged 2 messages");
    ctl.ok("create queue source");
    ctl.ok("create forward source --set queue=orders");
    prints("set forward source prefix=s.", "prefix");
    ctl.ok("delete forward source --yes");
    ctl.ok("delete queue source --yes");
    prints("audit --since 10m --resource source -d " + domain.domain(), "queues/source");
  }

  /** A new operator sets a push, finds why it fails, and redrives its message. */
  private void pushes(WebhookReceiver endpoint) {
    endpoint.answering(503);
    ctl.ok("create queue reports");
    prints("push set reports " + endpoint.url("/run"), "whsec_");
    ctl.ok("send reports {} --id r1");
    eventually("show message reports r1", "The push of the queue fails");
    prints("show push reports", "HTTP_503");
    endpoint.answering(422);
    ctl.ok("push retry reports");
    eventually("dead-letters list reports", "HTTP_422");
    endpoint.answering(204);
    prints("set push reports concurrency=2", "concurrency: 8 -> 2");
    ctl.ok("dead-letters redrive reports --all");
    eventually("show message reports r1", "ACKED");
    ctl.ok("push delete reports --yes");
  }

  private void topics(WebhookReceiver endpoint) {
    String source = "topics/prices/groups/billing";
    RestGroup group = RestGroup.named(RestTopic.named(domain, "prices"), "billing");
    ctl.ok("create topic prices --set latestPerKey=true");
    ctl.ok("create group prices/billing --set maxAttempts=1");
    Stream.of("1", "2").forEach(n -> ctl.ok("send topics/prices --type t --key .. 1" + n));
    group.lease(2).forEach(event -> group.result("nack", event));
    prints("show event prices 2 --payload", "12");
    prints("dead-letters discard " + source + " --id 1 --yes", "Discarded 1 dead letter");
    ctl.ok("dead-letters redrive " + source + " --all");
    prints("receive " + source + " --no-ack", "12");
    prints("receive " + source, "12");
    prints("replay prices/billing 1", "Replayed 1 event");
    prints("receive prices/billing", "11");
    prints("seek prices/billing --time 1h --yes", "after the position 0");
    ctl.ok("resume group prices/billing");
    prints("seek prices/billing --end --resume --yes", "after the position 2");
    Stream.of("pause group prices/billing", "pause topic prices", "resume topic prices")
        .forEach(ctl::ok);
    ctl.ok("push set " + source, endpoint.url("/events"));
    ctl.ok("delete push " + source + " --yes");
    prints("purge topics/prices --yes", "Purged 2 events");
    ctl.ok("delete latest prices .. --yes");
    ctl.ok("delete group prices/billing --yes");
    ctl.ok("delete topic prices --yes --force");
  }

  private void mailboxes(WebhookReceiver endpoint) {
    RestMailbox mailbox = RestMailbox.named(domain, "bob");
    ctl.ok("create mailbox bob");
    Stream.of("a", "b").forEach(id -> ctl.ok("send mailboxes/bob --id " + id + " body-" + id));
    StoredBodies.of(mailbox).flip(1, 20);
    StoredBodies.of(mailbox).flip(2, 20);
    assertThat(ctl.json("list envelopes bob").findValues("damaged")).hasSize(2);
    ctl.ok("mailbox quarantine bob 1");
    ctl.ok("mailbox quarantine bob 2");
    assertThat(ctl.json("list quarantine bob").findValuesAsText("messageId")).hasSize(2);
    StoredBodies.of(mailbox).flipQuarantined(1, 20);
    ctl.ok("mailbox release bob 1");
    ctl.ok("mailbox drop bob 2 --yes");
    prints("mailbox shorten bob 1d --yes", "lets 1 expire earlier");
    prints("receive mailboxes/bob", "body-a");
    ctl.ok("webhook set bob", endpoint.url("/mail"));
    prints("webhook show bob", "/mail");
    ctl.ok("webhook delete bob --yes");
    ctl.ok("delete mailbox bob --yes --force");
    ctl.ok("webhook set --all-mailboxes --no-wake-when-nearly-full", endpoint.url("/wake"));
    assertThat(ctl.ok("webhook show --all-mailboxes")).doesNotContain("wakeWhenNearlyFull");
    ctl.ok("webhook set --all-mailboxes --delay 1m --wake-when-nearly-full", endpoint.url("/wake"));
    assertThat(ctl.ok("webhook show --all-mailboxes"))
        .containsPattern("delaySeconds +60")
        .containsPattern("wakeWhenNearlyFull +true");
    ctl.ok("webhook delete --all-mailboxes --yes");
    ctl.ok("device enrol phone");
    ctl.ok("device erase phone --yes");
    ctl.ok("device enrol watch");
    ctl.ok("device enrol tablet");
    ctl.ok("device erase watch tablet --yes");
  }

  /** A new operator finds why a friend is refused, clears a newsletter, and gives it a share. */
  private void fullMailbox() {
    TestPrincipal newsletter = domain.sender();
    String name = domain.admin().get("/principals/" + newsletter.id()).text("name");
    RestMailbox mailbox = RestMailbox.named(domain, "ann");
    ctl.ok("create mailbox ann --set maxPendingCount=602");
    mailbox.submitAll(List.of("friend-1", "friend-2"));
    Changes.submit(mailbox.as(newsletter), "news", 600, Map.of());

    assertThat(ctl.ok("status")).containsPattern("mailboxes/ann +100 +maxPendingCount ");
    assertThat(ctl.ok("list senders mailboxes/ann")).containsPattern(name + " +600 +2700 ");
    prints("list envelopes ann --limit 1 --sender " + name, "news-0");
    assertThat(ctl.run("mailbox discard ann --sender " + name).expect(2).err())
        .contains("600 envelopes", ".602.600.");
    prints("mailbox discard ann --through 12 --yes --sender " + name, "Discarded 10 envelopes.");
    prints("mailbox discard ann --yes --sender " + name, "Discarded 590 envelopes.");
    prints("mailbox discard ann --yes --sender " + name, "Discarded 0 envelopes.");
    prints("mailbox discard ann 1 --yes", "Discarded 1 envelope.");
    assertThat(ctl.run("mailbox discard ann " + name).expect(2).err()).contains("--sender");
    ctl.run("mailbox discard ann 1 --yes").expect(4);
    assertThat(mailbox.pendingIds()).containsExactly("friend-2");

    prints("set mailbox ann maxPendingCountPerSender=1", "maxPendingCountPerSender: 0 -> 1");
    prints("status", "A sender in mailboxes/ann uses 100 % of maxPendingCountPerSender.");
    assertThat(ctl.ok("export -d " + domain.domain()))
        .contains("maxPendingCountPerSender: 1")
        .doesNotContain("maxPendingBytesPerSender");
  }

  /** A device submits a report, and the operator sees in the queue who has sent it. */
  private void mailboxForward() {
    ctl.ok("create queue from-devices");
    ctl.ok("create mailbox office --set retention=UNTIL_FINALIZED");
    ctl.ok("create mailbox-forward office --set queue=from-devices");
    prints("set mailbox-forward office deviceNames=true", "deviceNames: false -> true");
    String token = ctl.ok("device enrol d-17 --submit-to office --issue-token").strip();

    ctl.with("RESTANTE_TOKEN", token).ok("send mailboxes/office done");

    eventually("list messages from-devices", "READY");
    String id = ctl.json("list messages from-devices").findValue("messageId").asText();
    assertThat(ctl.ok("show message from-devices " + id + " --payload"))
        .containsPattern("verifiedDevice +d-17")
        .contains("verifiedSenderName");
    ctl.ok("delete mailbox-forward office --yes");
    ctl.ok("delete queue from-devices --yes --force");
  }

  private void schedulesAndSagas() {
    ctl.ok("create schedule hourly --set cron=@hourly --set", "send={queue: orders, payload: 17}");
    prints("show schedule hourly --payload", "17");
    prints("schedule run hourly", "Sent hourly@");
    prints("schedule backfill hourly --from 5h --to 2h", "Sent 3 occurrences");
    prints("list occurrences hourly", "hourly@");
    Stream.of("pause schedule hourly", "resume schedule hourly", "delete schedule hourly --yes")
        .forEach(ctl::ok);
    for (String verb : List.of("complete", "cancel")) {
      domain
          .admin()
          .with("If-None-Match", "*")
          .put("/domains/" + domain.domain() + "/sagas/" + verb, Map.of("data", 1))
          .expect(201);
      ctl.ok("saga " + verb + " " + verb + " --yes");
    }
    assertThat(ctl.json("list sagas").findValuesAsText("state")).doesNotContain("RUNNING");
  }

  private void recordsAndInboxes() {
    ctl.ok("create collection stock");
    RestCollection stock = RestCollection.named(domain, "stock");
    stock.writeAll(List.of(".."));
    prints("list records stock", "..");
    prints("show record stock .. --payload", "value");
    ctl.ok("delete record stock .. --yes");
    ctl.run("delete record stock .. --yes");
    assertThat(stock.counter("recordCount")).isZero();
    ctl.ok("delete collection stock --yes");
    Stream.of("m1", "m2").forEach(id -> new InboxRows(domain.domain(), "orders").dead(id, 1));
    prints("inbox list orders", "m2");
    prints("inbox retry orders m1", "Done for 1 of 1");
    prints("inbox purge orders m2 --yes", "Done for 1 of 1");
    ctl.ok("inbox prune orders --completed 7d --yes");
  }

  private void principals() {
    ctl.ok("delete domain " + TestDomain.newDomain().domain() + " --yes");
    String name = TestDomain.unique("shop");
    ctl.ok("create principal " + name + " --set kind=APPLICATION --grant topic:read=topics/*");
    prints("grant add " + name + " queue:enqueue=queues/orders", "topic:read");
    assertThat(ctl.ok("grant remove " + name + " topic:read=topics/*"))
        .contains("queue:enqueue")
        .doesNotContain("topic:read");
    ctl.run("grant remove " + name + " topic:read=topics/*").expect(4);
    ctl.run("grant add " + name + " queue:consume=orders").expect(2);
    prints("audit --resource principals/" + name, "principals/" + name);
    prints("set principal " + name + " subject=f:" + name, "subject");
    prints("set principal " + name + " subject=", "Removed the subject");
    String token = ctl.json("token issue " + name + " --expires-at 1d").path("tokenId").asText();
    ctl.ok("token revoke " + name + " " + token + " --yes");
    ctl.ok("delete principal " + name + " --yes");
    Stream.of("connections", "beans", "outbox").forEach(kind -> ctl.ok("list " + kind));
    Rows.change(
        "UPDATE queue_counter SET stored_bytes = stored_bytes + 1 WHERE queue_id IN (SELECT q.id"
            + " FROM queue q JOIN domain d ON d.id = q.domain_id WHERE d.name = ?)",
        domain.domain());
    prints("check queues --repair -d " + domain.domain(), "Inconsistent: 2.");
  }

  /** These would disturb other tests, so they only reach the proxy. */
  private void installation() {
    for (String command :
        List.of(
            "pause installation",
            "resume installation",
            "restored --yes",
            "upgrade complete --yes",
            "issuer accept https://id.example --subjects keep --yes",
            "artemis move ExpiryQueue",
            "outbox retry 17",
            "commit finish 17 --yes",
            "commit abort 17 --yes",
            "mailbox prune --older-than 30d --yes",
            "delete connection 17 --yes")) {
      assertThat(ctl.run(command).expect(4).err()).contains("Not passed on.");
    }
  }

  private void prints(String command, String text) {
    assertThat(ctl.ok(command)).as(command).contains(text);
  }

  private void eventually(String command, String text) {
    await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> prints(command, text));
  }

  private static List<String> writeRoutes() throws IOException {
    JsonNode document =
        new ObjectMapper().readTree(Path.of("src/test/resources/openapi.json").toFile());
    List<String> routes = new ArrayList<>();
    for (Map.Entry<String, JsonNode> path : document.path("paths").properties()) {
      Stream.of("put", "post", "delete")
          .filter(path.getValue()::has)
          .forEach(method -> routes.add(method.toUpperCase(Locale.ROOT) + " " + path.getKey()));
    }
    return routes;
  }
}
