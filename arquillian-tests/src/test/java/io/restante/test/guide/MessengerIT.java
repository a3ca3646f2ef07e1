package io.restante.test.guide;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import com.microsoft.playwright.Route;
import io.restante.test.console.Chromium;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Program;
import io.restante.test.harness.RestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs example/messenger: its page in Chromium, and its client in Node.js. */
@Tag("system")
@OnFaultServer
@Isolated
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MessengerIT {
  private static final Path GUIDE = Path.of("../docs/guides/devices.md");
  private static final String DOMAIN = "/domains/messenger";
  private static final String RESTANTE = "**/restante/v1/**";
  private static final String MARKUP = "<img src=x onerror=alert(1)> <b>Grüße</b> &amp;";

  private final List<Program> processes = new ArrayList<>();
  private final List<String> complaints = new ArrayList<>();
  private OwnServer own;
  private RestClient admin;
  private Path data;
  private String address;
  private Chromium chromium;
  private BrowserContext browser;

  @BeforeAll
  void startWithTheCommandOfTheGuide(@TempDir Path directory) throws IOException {
    chromium = new Chromium();
    data = directory;
    own = FaultServer.running();
    admin = own.admin(0);
    Map<String, ?> facts = Map.of("baseUrl", own.baseUri(0), "adminToken", own.adminToken());
    new ObjectMapper().writeValue(data.resolve("run.json").toFile(), facts);
    String script = find("```shell\nnode (\\S+)\n", Files.readString(GUIDE));
    Program messenger = node(Map.of(), script, "--port=0", "--data=" + data);
    address = find("Open (\\S+)", messenger.awaitOutput("in two tabs"));
  }

  @BeforeEach
  void openBrowser() {
    complaints.clear();
    browser = chromium.newPage(new Browser.NewContextOptions().setViewportSize(640, 540)).context();
    browser.setDefaultTimeout(60_000);
    browser.onWebError(error -> complaints.add(error.error()));
    browser.onConsoleMessage(
        message -> {
          // The retries of the client explain a failure.
          System.out.println("Messenger: " + message.text().lines().findFirst().orElse(""));
          if (message.type().equals("error") && !message.text().startsWith("Failed to load")) {
            complaints.add(message.text());
          }
        });
    browser.onRequest(
        request -> {
          if (!request.url().startsWith(address)) {
            complaints.add("request to " + request.url());
          }
        });
  }

  @AfterEach
  void closeBrowser() {
    browser.close();
    assertThat(complaints).isEmpty();
  }

  @AfterAll
  void stop() {
    processes.forEach(Program::close);
    chromium.close();
  }

  /** The page and the client in Node.js share one kill, because a start is expensive. */
  @Test
  void eachMessageIsShownOnceAndInOrderAcrossAKillAndAnExpiredToken() throws Exception {
    MessengerTab sender = tab().signUp("sender");
    MessengerTab receiver = tab().signUp("receiver");
    sender.send("receiver", "1", "2");
    receiver.has("received", "1", "2");
    String domain = TestDomain.newDomain(admin).domain();
    Program client =
        node(
            Map.of("DOMAIN", domain, "ADMIN_TOKEN", own.adminToken()),
            "example/messenger/test/real-server.mjs");
    client.awaitOutput("Exchanging");

    own.node(0).kill();
    receiver.hasStatus("Connecting");
    sender.send("receiver", "3", "4").has("sending", "3", "4").page().close();
    sender = tab().continueAs("sender").send("receiver", "5");
    own.node(0).start().awaitReady();
    client.awaitSuccess();
    sender.hasStatus("Online");
    receiver.has("received", "1", "2", "3", "4", "5");

    String id = admin.get(DOMAIN + "/devices/receiver").expect(200).text("principalId");
    String tokens = "/principals/" + id + "/tokens";
    String first = admin.get(tokens).expect(200).json().at("/tokens/0/tokenId").asText();
    admin.delete(tokens + "/" + first).expect(204);
    receiver.shows("Your token has expired");
    Map<String, ?> soon = Map.of("expiresAt", Instant.now().plusSeconds(15).toString());
    receiver.enter("#token", admin.post(tokens, soon).expect(201).text("token"));
    sender.send("receiver", "6");
    receiver.has("received", "1", "2", "3", "4", "5", "6");
    receiver.shows("Your token has expired").inspect("expired");
    String[] all = {"1", "2", "3", "4", "5", "6", "7", "8"};
    sender.send("receiver", "7", "8").has("sent", all);
    receiver.enter("#token", tokenOf(DOMAIN, "receiver"));

    awaitEmpty("receiver");
    receiver.has("received", all);
  }

  @Test
  void closedTabGetsItsMessagesLaterAndMarkupStaysText() {
    MessengerTab alice = tab().signUp("alice");
    MessengerTab bob = tab().inspect("welcome").signUp(" Bob ");
    String[] texts = {"Lunch at noon?", "I have a table by the window.", MARKUP};
    bob.page().route("**/acknowledgements", Route::abort);
    alice.send("bob", texts[0]);
    bob.has("received", texts[0]).send("alice", "Yes! I am offline until then.");
    alice.has("received", "Yes! I am offline until then.");
    bob.page().close();
    alice.send("bob", texts[1], texts[2]).has("sent", texts);
    assertThat(pendingCount("bob")).as("with the one that Bob has seen").isEqualTo(3);

    bob = tab().continueAs("bob");

    awaitEmpty("bob");
    bob.has("received", texts).send("alice", "On my way.");
    bob.has("sent", "Yes! I am offline until then.", "On my way.").inspect("chat");
    assertThat(bob.page().locator("article img, article b").count()).isZero();
  }

  @Test
  void falseNamesAreMarkedAndOtherBodiesBlockNoMail() {
    MessengerTab carol = tab().signUp("carol");
    RestClient other = admin.withToken(tokenOf(DOMAIN, "other"));
    for (String body : List.of("{\"from\":\"carol\",\"text\":\"Forged\"}", "null", "Plain")) {
      String base64 = Base64.getEncoder().encodeToString(body.getBytes(UTF_8));
      Map<String, ?> envelope = Map.of("messageId", TestDomain.unique("m"), "body", base64);
      other.post(DOMAIN + "/mailboxes/carol/envelopes", envelope).expect(201);
    }

    carol.has("unverified", "Forged", "null", "Plain").shows("who claims to be carol");
    carol.send("missing", "Hello?").shows("No device has this name").inspect("warnings");
  }

  @Test
  void textThatIsTooLongStaysInItsField() {
    MessengerTab erin = tab().signUp("erin");
    String longest = "x".repeat(4_096 - "{\"from\":\"erin\",\"text\":\"\"}".length());

    erin.send("erin", longest + "ä").shows("this one has 2 bytes more");

    assertThat(erin.page().locator("#text").inputValue()).isEqualTo(longest + "ä");
    assertThat(erin.page().locator("article").count()).isZero();
    erin.send("erin", longest).has("sent", longest).has("received", longest);
  }

  @Test
  void messagesToAFullMailboxShowWhyTheyWait() {
    MessengerTab frank = tab().signUp("frank");
    String mailbox = DOMAIN + "/mailboxes/full";
    admin.put(mailbox, Map.of("maxPendingCount", 1)).expect(201);

    frank.send("full", "1", "2", "3").has("sent", "1").has("sending", "2", "3");

    String reason = "Sending to full… The mailbox is full.";
    frank.hasCaptions("Sent to full", reason, reason);
    admin.put(mailbox, Map.of("maxPendingCount", 3)).expect(200);
    // Otherwise the next attempt would follow after a minute.
    frank.page().reload();
    frank.hasCaptions("Sent to full", "Sent to full", "Sent to full");
  }

  @Test
  void nameIsTakenOnceAndItsNewestTabCanEraseIt() {
    MessengerTab older = tab().signUp("dave");
    MessengerTab newer = tab().enter("#name", "dave").shows("is taken").continueAs("dave");
    older.shows("now open in another tab").hasStatus("Offline");

    newer.hasStatus("Online").page().onDialog(Dialog::accept);
    newer.page().getByText("Erase device").click();

    newer.shows("Mail that waits for you");
    assertThat(newer.page().evaluate("localStorage.length")).isEqualTo(0);
    patiently().untilAsserted(() -> admin.get(DOMAIN + "/devices/dave").expect(404));
  }

  @Test
  void browserThatIsKilledOfflineSendsEachStoredTextOnce(@TempDir Path profile) throws IOException {
    tokenOf(DOMAIN, "depot");
    try (BrowserContext first = chromium.openProfile(profile)) {
      tab(first, "").signUp("driver");
    }
    BrowserContext offline = chromium.openProfile(profile);
    offline.route("**/mailboxes/**", MessengerIT::loseResponseOfSubmit);
    tab(offline, "#driver").send("depot", "1", "2", "3").hasStoredItsTexts();
    offline.waitForCondition(() -> pendingCount("depot") == 1);

    kill(profile);

    try (BrowserContext online = chromium.openProfile(profile)) {
      tab(online, "#driver").send("depot", "4").has("sent", "1", "2", "3", "4");
    }
    assertThat(textsIn("depot")).containsExactly("1", "2", "3", "4");
  }

  @Test
  void textsOfTwoTabsInAnOutageArriveInOrderWithoutAReload() {
    tokenOf(DOMAIN, "of-two-tabs");
    MessengerTab first = tab().signUp("grace");
    browser.route(RESTANTE, Route::abort);
    first.reload().send("of-two-tabs", "1").hasStoredItsTexts();
    MessengerTab second = tab().continueAs("grace").send("of-two-tabs", "2").hasStoredItsTexts();
    first.send("of-two-tabs", "3").hasStoredItsTexts();
    second.has("sending", "1", "2", "3");

    browser.unroute(RESTANTE);

    first.has("sent", "1", "2", "3");
    second.has("sent", "1", "2", "3");
    assertThat(textsIn("of-two-tabs")).containsExactly("1", "2", "3");
  }

  @Test
  void reloadDuringASendKeepsTheRecipient() {
    tokenOf(DOMAIN, "earlier");
    MessengerTab heidi = tab().signUp("heidi").send("earlier", "1").has("sent", "1");
    browser.route(RESTANTE, Route::abort);

    heidi.send("later", "2").reload();

    heidi.has("sending", "2").hasRecipient("later");
    tab().continueAs("heidi").hasRecipient("later");
  }

  @Test
  void tokenOfAnotherDeviceIsRefusedAlsoIfItIsStored() {
    MessengerTab ivan = tab().signUp("ivan");
    String foreign = tokenOf(DOMAIN, "foreign");
    ivan.page()
        .evaluate(
            """
            token => {
              const key = "messenger/account/ivan";
              localStorage[key] = JSON.stringify({ ...JSON.parse(localStorage[key]), token });
            }""",
            foreign);

    ivan.reload().shows("Your token has expired").send("ivan", "1");
    ivan.enter("#token", foreign).shows("belongs to another device");
    ivan.enter("#token", "rst_wrong").shows("This token is not valid");
    ivan.enter("#token", tokenOf(DOMAIN, "ivan"));

    ivan.hasStatus("Online").has("received", "1");
  }

  @Test
  void reloadDuringTheSignUpKeepsTheName() {
    MessengerTab judy = tab();
    AtomicInteger enrolled = new AtomicInteger();
    // The service enrols the device, and the page gets no response.
    judy.page()
        .route(
            "**/devices/judy",
            route -> {
              if (enrolled.get() == 0) {
                enrolled.set(route.fetch().status());
              } else {
                route.resume();
              }
            });
    judy.enter("#name", "judy").page().waitForCondition(() -> enrolled.get() == 200);

    judy.reload();

    judy.hasStatus("Online").send("judy", "1").has("received", "1");
  }

  @Test
  void outageHasOneNoticeAndItsRetriesDoNotScroll() {
    MessengerTab karl = tab().signUp("karl");
    String[] texts = IntStream.range(0, 12).mapToObj(Integer::toString).toArray(String[]::new);
    AtomicInteger attempts = new AtomicInteger();
    browser.route("**/events?*", Route::abort);
    browser.route(
        "**/envelopes",
        route -> {
          attempts.incrementAndGet();
          route.fulfill(new Route.FulfillOptions().setStatus(502));
        });
    karl.reload().send("karl", texts).has("sending", texts).shows("There is no connection");
    assertThat(karl.page().evaluate("messages.scrollTop > 0")).isEqualTo(true);

    karl.page().evaluate("messages.scrollTop = 0");
    int earlier = attempts.get();
    karl.page().waitForCondition(() -> attempts.get() >= earlier + 2);

    assertThat(karl.page().evaluate("messages.scrollTop")).isEqualTo(0);
    assertThat(karl.page().locator("article small").allTextContents())
        .hasSize(texts.length)
        .allMatch(caption -> caption.endsWith("Sending to karl…"));
    karl.inspect("outage");
  }

  @Test
  void textsThatWaitInLocalStorageAreSentOnceAndFirst() {
    tokenOf(DOMAIN, "of-old-page");
    MessengerTab lena = tab().signUp("lena").send("of-old-page", "1").has("sent", "1");
    // The state in which earlier releases have left their texts. The first one has arrived.
    lena.page()
        .evaluate(
            """
            () => {
              const key = Object.keys(localStorage).find(other => other.includes("/own/"));
              const first = { ...JSON.parse(localStorage[key]), state: "sending" };
              localStorage[key] = JSON.stringify(first);
              const second = { ...first, messageId: "second", text: "2", position: 99 };
              localStorage[key.replace(first.messageId, "second")] = JSON.stringify(second);
            }""");

    lena.reload().send("of-old-page", "3").has("sent", "1", "2", "3");

    assertThat(textsIn("of-old-page")).containsExactly("1", "2", "3");
  }

  @Test
  void rejectedTextStaysUntilItIsRemovedAndIsNotSentBehindLaterOnes() {
    MessengerTab mia = tab().signUp("mia").send("late", "1").has("failed", "1");
    tokenOf(DOMAIN, "late");

    mia.reload().send("late", "2").has("sent", "2").has("failed", "1");

    assertThat(textsIn("late")).containsExactly("2");
    mia.page().getByText("Remove").click();
    mia.has("failed").reload().has("sent", "2").has("failed");
  }

  @Test
  void failedTextKeepsItsPlace() {
    tokenOf(DOMAIN, "present");
    MessengerTab nina = tab().signUp("nina").send("present", "1").has("sent", "1");
    nina.send("absent", "2").has("failed", "2");

    nina.send("present", "3").has("sent", "1", "3");

    assertThat(nina.page().locator("article p").allTextContents()).containsExactly("1", "2", "3");
  }

  @Test
  void textOfATabThatClosesBeforeItsOutboxHasItIsSentByAnotherTab() {
    tokenOf(DOMAIN, "of-closed-tab");
    MessengerTab staying = tab().signUp("otto");
    MessengerTab closing = tab().continueAs("otto").hasStatus("Online");
    closing
        .page()
        .evaluate(
            """
            async () => {
              const { IndexedDbStore } = await import("/client/js/indexeddb-store.mjs");
              IndexedDbStore.prototype.add = () => new Promise(() => {});
            }""");

    closing.send("of-closed-tab", "1").page().close();

    staying.has("sent", "1");
    assertThat(textsIn("of-closed-tab")).containsExactly("1");
  }

  @Test
  void draftSurvivesAChangeOfTheReceivingTab() {
    MessengerTab first = tab().signUp("paula");
    first.page().locator("#text").fill("Half a");

    tab().continueAs("paula").hasStatus("Online");

    first.shows("now open in another tab").hasStatus("Offline");
    assertThat(first.page().locator("#text").isVisible()).isTrue();
    first.reload().hasStatus("Online");
    assertThat(first.page().locator("#text").inputValue()).isEqualTo("Half a");
    first.send("paula", "Half a text").has("sent", "Half a text").reload().hasStatus("Online");
    assertThat(first.page().locator("#text").inputValue()).isEmpty();
  }

  @Test
  void storeOpensAClosedIndexedDbAgain() {
    Object ids =
        tab()
            .page()
            .evaluate(
                """
                async () => {
                  const { IndexedDbStore } = await import("/client/js/indexeddb-store.mjs");
                  const { transaction } = IDBDatabase.prototype;
                  let used;
                  IDBDatabase.prototype.transaction = function (...all) {
                    used = this;
                    return transaction.apply(this, all);
                  };
                  const store = new IndexedDbStore("closed");
                  const limits = { maxSubmits: 9, maxBytes: 9 };
                  await store.add({ id: "1", bytes: 1 }, limits);
                  used.close();
                  await store.add({ id: "2", bytes: 1 }, limits);
                  return (await store.list()).map(({ id }) => id).join();
                }""");

    assertThat(ids).isEqualTo("1,2");
  }

  @Test
  void connectionsToIndexedDbShareTheLimitsOfTheOutbox() {
    Object outcomes =
        tab()
            .page()
            .evaluate(
                """
                async () => {
                  const { IndexedDbStore } = await import("/client/js/indexeddb-store.mjs");
                  const [a, b] = [new IndexedDbStore("limits"), new IndexedDbStore("limits")];
                  const limits = { maxSubmits: 2, maxBytes: 10 };
                  const add = (store, id, bytes) => store.add({ id, bytes }, limits).then(Boolean);
                  const added = await Promise.all([add(a, "1", 6), add(b, "2", 6)]);
                  const small = [await add(a, "3", 1), await add(b, "3", 1), await add(b, "4", 1)];
                  await b.delete((await a.list())[0].key);
                  return [added.sort(), small, await add(a, "5", 9)].join(" ");
                }""");

    assertThat(outcomes).isEqualTo("false,true true,true,false true");
  }

  @Test
  void signUpServiceHasOnlyTheGrantsForDevices() throws IOException {
    RestClient service = admin.withToken(Files.readString(data.resolve("messenger-token")));

    assertThat(service.get("/whoami").expect(200).json().findValuesAsText("capability"))
        .containsExactlyInAnyOrder("device:enrol", "device:erase");
  }

  @Test
  void programOfTheGuidePrintsItsMessage() throws Exception {
    String domain = TestDomain.newDomain(admin).domain();
    String path = "/domains/" + domain;
    String source =
        find("(?s)```js\n(.*?)```", Files.readString(GUIDE))
            .replace("\"main\"", "\"" + domain + "\"");
    Map<String, String> tokens = Map.of("ANN", tokenOf(path, "ann"), "BEN", tokenOf(path, "ben"));

    Program hello = node(tokens, "--input-type=module", "--eval", source);

    assertThat(hello.awaitSuccess()).isEqualTo("Hello, Ben\n");
  }

  private MessengerTab tab() {
    return tab(browser, "");
  }

  private MessengerTab tab(BrowserContext context, String fragment) {
    Page page = context.newPage();
    page.navigate(address + fragment);
    return new MessengerTab(page);
  }

  /** Fails each request. Restante stores a submit nevertheless. */
  private static void loseResponseOfSubmit(Route route) {
    try {
      if (route.request().method().equals("POST")) {
        route.fetch();
      }
      route.abort();
    } catch (PlaywrightException e) {
      System.out.println("The browser was killed during a request: " + e.getMessage());
    }
  }

  /** Sends SIGKILL to all processes of the browser that has this profile open. */
  private static void kill(Path profile) throws IOException {
    String lock = Files.readSymbolicLink(profile.resolve("SingletonLock")).toString();
    long pid = Long.parseLong(find("-(\\d+)$", lock));
    ProcessHandle main =
        ProcessHandle.current().descendants().filter(p -> p.pid() == pid).findAny().orElseThrow();
    List<ProcessHandle> children = main.descendants().toList();
    main.destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
    patiently().until(() -> !main.isAlive());
  }

  private List<String> textsIn(String mailbox) {
    RestClient device = admin.withToken(tokenOf(DOMAIN, mailbox));
    JsonNode page = device.get(DOMAIN + "/mailboxes/" + mailbox + "/envelopes").expect(200).json();
    return page.findValuesAsText("body").stream()
        .map(body -> new String(Base64.getDecoder().decode(body), UTF_8))
        .map(json -> find("\"text\":\"(.*)\"", json))
        .toList();
  }

  private String tokenOf(String domainPath, String device) {
    Map<String, ?> enrolment = Map.of("submitTo", List.of("*"), "issueToken", true);
    return admin.put(domainPath + "/devices/" + device, enrolment).text("token");
  }

  private int pendingCount(String mailbox) {
    return admin.get(DOMAIN + "/mailboxes/" + mailbox).json().required("pendingCount").asInt();
  }

  private void awaitEmpty(String mailbox) {
    patiently().until(() -> pendingCount(mailbox) == 0);
  }

  private Program node(Map<String, String> environment, String... arguments) {
    Program node =
        Program.of("node")
            .arguments(arguments)
            .in(Path.of(".."))
            .variable("BASE", own.baseUri(0).toString())
            .variables(environment)
            .limit(Duration.ofMinutes(1))
            .start();
    processes.add(node);
    return node;
  }

  private static String find(String pattern, String text) {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
    return matcher.group(1);
  }

  private static ConditionFactory patiently() {
    return await().pollInSameThread().atMost(Duration.ofMinutes(1));
  }
}
