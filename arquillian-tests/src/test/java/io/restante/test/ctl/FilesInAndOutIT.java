package io.restante.test.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Program;
import io.restante.test.queue.RestQueue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Payloads as files, and messages as JSON Lines. */
@Tag("slow")
class FilesInAndOutIT {

  private final TestDomain domain = TestDomain.newDomain();

  @TempDir Path directory;

  private Ctl ctl;

  @BeforeEach
  void create() {
    ctl = Ctl.of(domain, directory);
    ctl.ok("create queue orders --set maxAttempts=1");
    ctl.ok("create mailbox bob");
    ctl.ok("create topic news");
    ctl.ok("create group news/shop --set maxAttempts=1");
  }

  @ParameterizedTest
  @CsvSource({
    "orders, orders",
    "mailboxes/bob, mailboxes/bob",
    "topics/news --type photo, news/shop"
  })
  void fileComesBackUnchangedAlsoThroughALine(String target, String source) throws IOException {
    Files.write(directory.resolve("photo.jpg"), payload(1));
    ctl.ok("send " + target + " --file photo.jpg --content-type image/jpeg");
    String line = ctl.ok("receive " + source + " --json");
    String lines = "send " + target.replaceFirst(" .*", "") + " --lines";

    assertThat(ctl.reading(line).run(lines).expect(0).err()).contains("--id-prefix");
    ctl.reading(line).ok(lines + " --id-prefix again-");

    ByteArrayOutputStream raw = new ByteArrayOutputStream();
    ctl.run(raw, "receive " + source + " --raw").expect(0);
    assertThat(raw.toByteArray()).isEqualTo(payload(1));
    ctl.run("receive " + source + " --raw").expect(5);
  }

  @Test
  void plainPayloadsAreSentOnceByARepeatedCommand() {
    ctl.ok("create queue plain");
    Ctl lines = ctl.reading("{\"a\":1}\r\n[2]\r\n");

    lines.ok("send plain --payloads --id run");

    assertThat(lines.json("send plain --payloads --id run").path("duplicates").asInt())
        .isEqualTo(2);
    assertThat(ctl.ok("receive plain --max 9").lines()).containsExactly("{\"a\":1}", "[2]");
  }

  @Test
  void refusedLineStopsTheRestAndTheSameCommandContinues() {
    ctl.ok("set queue orders maxStoredMessages=2 maxDeadLetterMessages=2");
    Ctl lines =
        ctl.reading("\uFEFF{\"payload\":1}\r\n\r\n{\"payload\":null}\r\n{\"payload\":\"Grüße\"}");

    assertThat(lines.run("send orders --lines --id run").expect(5).err())
        .contains("standard input:4: RESOURCE_EXHAUSTED", "--id run");
    assertThat(ctl.ok("receive orders -n 9")).isEqualTo("1\nnull\n");
    lines.ok("send orders --lines --id run");
    assertThat(ctl.ok("receive orders -n 9")).isEqualTo("\"Grüße\"\n");
    assertThat(
            ctl.reading("{\"payload\":1,\"prority\":9}").run("send orders --lines").expect(2).err())
        .contains("input:1:", "Did you mean priority?");
  }

  @Test
  void correctedDeadLetterIsSentWithTheAdvisedPrefix() {
    ctl.ok("send orders --text lmap");
    RestQueue.named(domain, "orders").parkAll();
    Ctl lines = ctl.reading(ctl.ok("dead-letters save orders").replace("lmap", "lamp"));

    assertThat(lines.run("send orders --lines").expect(4).err()).contains("--id-prefix again-");
    lines.ok("send orders --lines --id-prefix again-");

    assertThat(ctl.ok("receive orders")).contains("lamp");
  }

  @Test
  void deadLetterOfAGroupIsSavedWithItsEvent() {
    ctl.ok("send topics/news --type price --key lamp", "{\n\"price\": 12.50}");
    String group = "/domains/" + domain.domain() + "/topics/news/groups/shop";
    JsonNode token = domain.admin().post(group + "/receive", Map.of()).json().findValue("token");
    domain
        .admin()
        .post(group + "/deliveries/nack", Map.of("items", List.of(Map.of("token", token))))
        .expect(200);

    ctl.reading(ctl.ok("dead-letters save news/shop"))
        .ok("send topics/news --lines --id-prefix 2-");

    assertThat(ctl.ok("receive news/shop --json")).contains("12.50", "lamp");
  }

  /** The file is larger than the heap of the program. */
  @Test
  void tenThousandDeadLettersAreSavedAndSentAgain() throws Exception {
    RestQueue queue = RestQueue.named(domain, "orders");
    for (int first = 0; first < 10_000; first += 100) {
      List<?> items =
          IntStream.range(first, first + 100)
              .mapToObj(
                  i ->
                      Map.of(
                          "queue",
                          "orders",
                          "messageId",
                          "m" + i,
                          "contentType",
                          "image/png",
                          "payload",
                          payload(i)))
              .toList();
      domain
          .admin()
          .post("/domains/" + domain.domain() + "/messages", Map.of("items", items))
          .expect(200);
      queue.settle("nack", page(queue)).expect(200);
    }

    runWithASmallHeap("dead-letters save orders --output dead.jsonl");
    assertThat(Files.size(directory.resolve("dead.jsonl"))).isGreaterThan(40_000_000);
    runWithASmallHeap("send orders --lines --file dead.jsonl --id-prefix again-");

    int next = 0;
    for (RestQueue.Given[] page = page(queue); page.length > 0; page = page(queue)) {
      for (RestQueue.Given message : page) {
        assertThat(message.messageId()).isEqualTo("again-m" + next);
        assertThat(message.payload().binaryValue()).isEqualTo(payload(next++));
      }
      queue.settle("ack", page).expect(200);
    }
    assertThat(next).isEqualTo(10_000);
    ctl.ok("delete queue orders --force --yes");
  }

  private static RestQueue.Given[] page(RestQueue queue) {
    return RestQueue.deliveries(queue.receive(Map.of("maxMessages", 100)))
        .toArray(RestQueue.Given[]::new);
  }

  private static byte[] payload(int number) {
    byte[] bytes = new byte[3_000];
    new Random(number).nextBytes(bytes);
    return bytes;
  }

  private void runWithASmallHeap(String arguments) {
    Program.java("-Xmx32m", "-jar", System.getProperty("restante.ctl"))
        .arguments(arguments.split(" ", -1))
        .variables(ctl.environment())
        .in(directory)
        .output(directory.resolve("output"))
        .limit(Duration.ofMinutes(10))
        .run();
  }
}
