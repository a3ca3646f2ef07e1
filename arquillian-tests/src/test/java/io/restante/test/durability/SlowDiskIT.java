package io.restante.test.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.durability.SlowDiskReaders.Search;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.webhook.WebhookReceiver;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A database without a binary log, which shows commits before they are on its disk. */
@OnOwnServer
@Tag("system")
class SlowDiskIT {
  static final String APPLICATION = "slow-disk";

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** Longer than any reader needs, and shorter than a read waits for the disk. */
  private static final Duration STALL = Duration.ofSeconds(5);

  @TempDir private static Path directory;
  private static SlowDisk disk;
  private static OwnServer own;

  private final SlowDiskReaders readers = new SlowDiskReaders(own);

  @BeforeAll
  static void start() throws IOException {
    disk = new SlowDisk(directory);
    own =
        OwnServer.builder()
            .databaseEnvironment(disk.environment())
            // InnoDB blocks other statements while it flushes new statistics.
            .databaseOption("--innodb-stats-persistent=OFF")
            .property("restante.mcp", "read")
            .environment("RESTANTE_WEBHOOK_ALLOWED_HOSTS", "127.0.0.1")
            .environment("RESTANTE_PUSH_ALLOWED_HOSTS", "127.0.0.1")
            .environment("RESTANTE_REQUEST_THREADS", "32")
            .start();
    try (Management management = own.management(0)) {
      management.deploy(
          ShrinkWrap.create(WebArchive.class, APPLICATION + ".war")
              .addClass(SlowDiskServlet.class)
              .addAsWebInfResource(InsideServer.dependencies(), "jboss-deployment-structure.xml"));
    }
  }

  @AfterAll
  static void stop() {
    own.close();
  }

  @AfterEach
  void resumeDisk() throws IOException {
    disk.resume();
  }

  @Test
  void readersHaveSeenNothingThatACrashTakesBackAndSkipNothing() throws Exception {
    storeAndFind("item-1");
    CompletableFuture<Reply> store = storeUnflushed("item-2");

    Search unflushed = readers.search("item-2");
    CompletableFuture<Reply> pull = getAsync("/mailboxes/read/envelopes?after=1");
    CompletableFuture<Reply> read = getAsync("/topics/read/events?after=1");
    await().during(STALL).atMost(TIMEOUT).until(() -> !store.isDone());
    own.database().kill();
    disk.resume();
    CompletableFuture.allOf(store, pull, read, unflushed.end()).join();
    own.database().start();

    assertThat(envelopes("item-2")).as("envelopes that the crash has left").isZero();
    assertThat(unflushed.successful()).isEmpty();
    assertThat(List.of(pull.join().code(), read.join().code())).containsOnly("UNAVAILABLE");
    storeAndFind("item-3");
    assertThat(readers.get("/mailboxes/read/envelopes?after=1").text()).contains("item-3");
    assertThat(readers.get("/topics/read/events?after=1").text()).contains("item-3");
  }

  @Test
  void readersPushesAndWebhooksGoOnWhenTheDiskHasTheCommit() throws Exception {
    try (WebhookReceiver endpoint = WebhookReceiver.start()) {
      endpoint.register(RestMailbox.named(readers.domain(), "read"), "/webhook");
      RestQueue pushed = RestQueue.named(readers.domain(), "by-bean");
      pushed
          .caller()
          .put(pushed.path() + "/push", Map.of("url", endpoint.url("/push")))
          .expect(201);
      storeAndFind("item-0");
      endpoint.awaitCalls("/push", 1);
      endpoint.awaitCalls("/webhook", 1);
      CompletableFuture<Reply> store = storeUnflushed("item-4");

      Search search = readers.search("item-4");
      await()
          .during(STALL)
          .atMost(TIMEOUT)
          .failFast(() -> assertThat(search.successful()).isEmpty())
          .until(() -> endpoint.calls().size() == 2);
      disk.resume();

      store.join().expect(200);
      assertFoundByAll(search);
      assertThat(endpoint.awaitCalls("/push", 2).get(1).body()).contains("item-4");
      assertThat(endpoint.awaitCalls("/webhook", 2)).hasSize(2);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "SET GLOBAL read_only = 1, SET GLOBAL read_only = 0",
    "FLUSH TABLES WITH READ LOCK, UNLOCK TABLES"
  })
  void readsGoOnWhileTheDatabaseTakesNoWrites(String block, String unblock) throws SQLException {
    readers.bean("/store", "item-5").expect(200);
    try (Connection administrator = own.openAsAdministrator(own.database());
        Statement statement = administrator.createStatement()) {
      statement.execute(block);
      try {
        for (String path :
            List.of("/mailboxes/read/envelopes", "/topics/read/events", "/queues/read/messages")) {
          assertThat(readers.get(path).expect(200).text()).contains("item-5");
        }
      } finally {
        statement.execute(unblock);
      }
    }
    await().atMost(TIMEOUT).until(() -> readers.bean("/store", "item-6").status() == 200);
  }

  /** Also does the work of a first use, whose own commits would wait for a stalled disk. */
  private void storeAndFind(String id) {
    await().atMost(TIMEOUT).until(() -> readers.bean("/store", id).status() == 200);
    readers.connect();
    assertFoundByAll(readers.search(id));
  }

  /** Returns when the items are visible. Their commit waits for the disk. */
  private CompletableFuture<Reply> storeUnflushed(String id) throws IOException {
    readers.connect();
    disk.stall();
    CompletableFuture<Reply> store =
        CompletableFuture.supplyAsync(
            () -> readers.bean("/store", id), task -> new Thread(task).start());
    await().atMost(TIMEOUT).until(() -> envelopes(id) > 0);
    return store;
  }

  private CompletableFuture<Reply> getAsync(String path) {
    return CompletableFuture.supplyAsync(() -> readers.get(path), task -> new Thread(task).start());
  }

  private static long envelopes(String id) throws SQLException {
    return own.queryNumber("SELECT COUNT(*) FROM envelope WHERE message_id = '" + id + "'");
  }

  private static void assertFoundByAll(Search search) {
    search.end().join();
    assertThat(search.all()).filteredOn(name -> !search.successful().contains(name)).isEmpty();
  }
}
