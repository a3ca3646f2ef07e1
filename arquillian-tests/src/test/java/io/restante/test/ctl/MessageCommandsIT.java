package io.restante.test.ctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that send, receive and redrive. */
class MessageCommandsIT {
  private final TestDomain domain = TestDomain.newDomain();
  @TempDir Path directory;
  private Ctl ctl;

  @BeforeEach
  void createAQueue() {
    ctl = Ctl.of(domain, directory);
    ctl.ok("create queue hello --set maxAttempts=1");
  }

  @Test
  void messageIsPrintedAsItWasSentAndThenAcknowledged() {
    ctl.ok("send hello", "{\"item\": \"Lämpchen\", \"price\": 12.50}");

    assertThat(ctl.ok("receive hello")).isEqualTo("{\"item\":\"Lämpchen\",\"price\":12.50}\n");

    assertThat(ctl.json("show queue hello").path("storedMessages").asInt()).isZero();
    Ctl.Result empty = ctl.run("receive hello").expect(0);
    assertThat(empty.out()).isEmpty();
    assertThat(empty.err()).contains("nothing to receive");
  }

  @Test
  void pushIsSetShownListedAndDeleted() {
    ctl.ok("create topic prices");
    ctl.ok("create group prices/shop");
    for (String source : List.of("hello", "topics/prices/groups/shop")) {
      assertThat(ctl.ok("push set " + source + " http://127.0.0.1:9/a")).startsWith("whsec_");
      assertThat(
              ctl.ok(
                  "push set " + source + " http://127.0.0.1:9/b --body payload --call-timeout 5"))
          .isEmpty();
      assertThat(ctl.json("push show " + source).path("body").asText()).isEqualTo("PAYLOAD");
      assertThat(ctl.ok("list pushes")).containsPattern(source + " +http://127.0.0.1:9/b");

      ctl.reading("Authorization: Bearer a:b\r\n\r\n")
          .ok("push set " + source + " http://127.0.0.1:9/b --headers -");
      assertThat(ctl.ok("push show " + source)).contains("Authorization").doesNotContain("a:b");

      ctl.run("push delete " + source).expect(2);
      ctl.ok("push delete " + source + " --yes");
    }
    assertThat(ctl.json("list pushes").findValues("url")).isEmpty();
  }

  @Test
  void priorityAndFairnessKeyAreSentAndListed() {
    ctl.ok("create queue reports --set maxInFlightPerKey=5 --set maxLeasesPerSecond=2.5");
    ctl.ok("send reports 1");
    ctl.ok("send reports 2 --priority 7 --fairness-key acme");

    assertThat(ctl.json("show queue reports").path("maxLeasesPerSecond").asDouble()).isEqualTo(2.5);
    assertThat(ctl.ok("list subqueues reports")).containsPattern("7 +acme +1 +0");
    assertThat(ctl.ok("receive reports")).isEqualTo("2\n");
    assertThat(ctl.run("send topics/news --type t 1 --priority 7").expect(2).err())
        .contains("does not take --priority");
  }

  @Test
  void bodyComesFromAFileOfWindowsOrFromTheStandardInput() throws IOException {
    Files.writeString(
        directory.resolve("a b.json"), "\uFEFF{\r\n\"a\": 1\r\n}\r\n", StandardCharsets.UTF_16LE);

    ctl.ok("send hello --file", "a b.json");
    ctl.reading("[2]\n").ok("send hello");
    ctl.ok("send hello --text", "@three \033[2J");

    assertThat(ctl.ok("receive hello --max 5").lines())
        .containsExactly("{\"a\":1}", "[2]", "\"@three \\u001B[2J\"");
  }

  @Test
  void contentTypeSendsTextOrBytes() throws IOException {
    Files.write(directory.resolve("logo.png"), new byte[] {0, -1});
    ctl.ok("create topic news");

    ctl.reading("<ü/>\n").ok("send hello --content-type text/xml");
    ctl.ok("send topics/news --type logo --content-type image/png --file logo.png");

    JsonNode text = ctl.json("receive hello");
    assertThat(text.path("contentType").asText()).isEqualTo("text/xml");
    assertThat(text.path("payload").asText()).isEqualTo("<ü/>\n");
    JsonNode bytes = ctl.json("tail news");
    assertThat(bytes.path("contentType").asText()).isEqualTo("image/png");
    assertThat(bytes.path("payload").asText()).isEqualTo("AP8=");
    assertThat(ctl.run("send hello 1 --content-type xml").expect(2).err()).contains("media type");
    assertThat(ctl.run("send hello --content-type text/xml --file logo.png").expect(2).err())
        .contains("charset");
  }

  @Test
  void repeatedIdIsADuplicateAndJsonHasTheHeadersButNoLeaseToken() {
    ctl.ok("send hello 1 --id a/1 --header region=eu");

    assertThat(ctl.json("send hello 1 --id a/1 --header region=eu").path("duplicate").asBoolean())
        .isTrue();

    JsonNode delivery = ctl.json("receive hello");
    assertThat(delivery.at("/headers/region").asText()).isEqualTo("eu");
    assertThat(delivery.has("token")).isFalse();
  }

  @Test
  void messagesThatCannotBePrintedStayInTheQueueWithAllTheirAttempts() {
    Stream.of("1", "2", "3").forEach(body -> ctl.ok("send hello", body));
    OutputStream fullAfterOneLine =
        new OutputStream() {
          private boolean full;

          @Override
          public void write(int b) throws IOException {
            if (full) {
              throw new IOException("No space left on device");
            }
            full = b == '\n';
          }
        };

    Ctl.Result failed = ctl.run(fullAfterOneLine, "receive hello --max 3").expect(6);

    assertThat(failed.err()).contains("No space left on device");
    assertThat(ctl.ok("receive hello --max 3 --no-ack")).isEqualTo("2\n3\n");
    assertThat(ctl.ok("receive hello --max 3")).isEqualTo("2\n3\n");
  }

  @Test
  void messageWithProtectedPartsIsNotAcknowledgedWithoutThem() {
    ctl.ok("create queue cards --set", "protected={fields: [/card]}");
    String writer = domain.principalWith("queue:enqueue", "protected:write").token();
    ctl.with("RESTANTE_TOKEN", writer).ok("send cards {\"card\":1,\"n\":2}");

    assertThat(ctl.run("receive cards").expect(4).err()).contains("protected:read");
    assertThat(ctl.ok("receive cards --no-ack")).isEqualTo("{\"n\":2}\n");
  }

  @Test
  void fullQueueAndMissingQueueAreRefusedWithoutRetries() {
    ctl.ok("create queue small --set maxStoredMessages=1");
    ctl.ok("send small 1");

    Ctl.Result full = ctl.run("send small 2 --json").expect(4);

    assertThat(full.out()).isEmpty();
    assertThat(full.err()).startsWith("RESOURCE_EXHAUSTED").hasLineCount(1);
    assertThat(ctl.run("send missing 1").expect(4).err()).contains("queues/missing");
  }

  @Test
  void mailboxKeepsAnyBytes() throws IOException {
    ctl.ok("create mailbox bob");
    Files.write(directory.resolve("photo"), new byte[] {-1, 0, 10});
    ctl.ok("send mailboxes/bob hello");
    ctl.ok("send mailboxes/bob --file photo --type image/jpeg");

    assertThat(ctl.ok("receive mailboxes/bob --max 9").lines())
        .containsExactly("hello", "{\"base64\":\"/wAK\"}");
    assertThat(ctl.ok("receive mailboxes/bob")).isEmpty();
  }

  @Test
  void tailPrintsTheLastEventsAndFollowsNewOnes() throws Exception {
    ctl.ok("create topic prices");
    Stream.of("11", "22", "33").forEach(body -> ctl.ok("send topics/prices --type price", body));

    assertThat(ctl.ok("tail prices -n 2")).matches("2 .* price  -  22\n3 .* 33\n");
    assertThat(ctl.ok("tail prices --from 2020-01-01T00:00:00Z --max 1")).endsWith(" 11\n");

    ByteArrayOutputStream followed = new ByteArrayOutputStream();
    CompletableFuture<Ctl.Result> tail =
        CompletableFuture.supplyAsync(() -> ctl.run(followed, "tail prices -n 1 -f --max 2"));
    await().until(() -> followed.size() > 0);
    ctl.ok("send topics/prices --type price 44");
    assertThat(tail.get(30, TimeUnit.SECONDS).expect(0).out()).matches("3 .* 33\n4 .* 44\n");
  }

  @Test
  @Tag("thorough")
  void deadLettersOfAQueueAreListedAndRedriven() {
    for (String id : List.of("a", "b", "c")) {
      ctl.ok("send hello 1 --id " + id);
      park("/queues/hello", id.equals("c") ? "OTHER" : "NO_STOCK");
    }

    assertThat(ctl.ok("dead-letters list")).containsPattern("queues/hello +NO_STOCK +2");
    assertThat(ctl.ok("dead-letters list hello")).hasLineCount(4).contains("bad\\n\\u001b[2J");
    ctl.run("dead-letters redrive hello").expect(2);
    assertThat(ctl.run("dead-letters redrive hello --id z").expect(4).err())
        .contains("has no message z");
    assertThat(ctl.run("dead-letters redrive hello --reason NO_STOK").expect(0).err())
        .contains("No dead letter has this reason");
    assertThat(ctl.ok("dead-letters redrive hello --all --dry-run")).startsWith("Would redrive 3");
    assertThat(ctl.ok("dead-letters redrive hello --id a")).startsWith("Redrove 1 dead letter ");
    assertThat(ctl.json("dead-letters redrive hello --reason NO_STOCK").path("redriven").asInt())
        .isOne();

    assertThat(ctl.json("dead-letters list hello").findValuesAsText("messageId"))
        .containsExactly("c");
    assertThat(ctl.json("list messages hello --state ready").findValuesAsText("messageId"))
        .containsExactly("a", "b");
  }

  @Test
  void deadLetterOfAGroupIsRedrivenAndReceivedAgain() {
    ctl.ok("create topic prices");
    ctl.ok("create group prices/billing --set maxAttempts=1");
    ctl.ok("send topics/prices --type price 5");
    park("/topics/prices/groups/billing", "NO_STOCK");
    String group = "topics/prices/groups/billing";

    assertThat(ctl.ok("dead-letters list", group)).contains("NO_STOCK");
    assertThat(ctl.ok("dead-letters redrive --all", group)).startsWith("Redrove 1 ");
    assertThat(ctl.ok("receive --wait 5", group)).isEqualTo("5\n");
    assertThat(ctl.json("dead-letters list", group).path("deadLetters")).isEmpty();
  }

  private void park(String resource, String reason) {
    String path = "/domains/" + domain.domain() + resource;
    String token =
        domain.admin().post(path + "/receive", "{}").json().at("/deliveries/0/token").asText();
    Map<String, String> nack = Map.of("token", token, "reason", reason, "detail", "bad\n\033[2J");
    domain.admin().post(path + "/deliveries/nack", Map.of("items", List.of(nack))).expect(200);
  }

  @Test
  @Tag("thorough")
  void expiryAndReplacementAreSetShownAndExported() {
    ctl.ok("create queue prices --set expiryQueue=missing");
    ctl.ok("send prices 1 --id old --replace-key lamp");
    assertThat(ctl.ok("send prices 2 --replace-key lamp")).contains("It replaces old.");

    domain
        .admin()
        .put("/domains/" + domain.domain() + "/queues/prices", Map.of("defaultTtlSeconds", 1))
        .expect(200);
    ctl.ok("send prices 3 --id new");

    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(
            () ->
                assertThat(ctl.run("status").out())
                    .contains("queues/prices: 1 message has expired"));
    assertThat(ctl.ok("show message prices new")).contains("moves dead letters");
    assertThat(ctl.ok("export --domain " + domain.domain()))
        .containsOnlyOnce("expiryQueue")
        .containsOnlyOnce("onExpiry")
        .doesNotContain("lastValue");
  }
}
