package io.restante.test.guide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.client.RestanteClient;
import io.restante.client.outbox.Outbox;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Submission;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Program;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.proxy.SlowLink;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the clients for JavaScript and Java with their default settings, each on its own link. */
@Tag("system")
class SlowLinkIT {
  private static final int BITS_PER_SECOND = 32_000;
  private static final int JOBS = 50;
  private static final String SMALL = "x".repeat(8_000);

  /** Its upload takes 40 seconds, which is longer than the timeout of each client. */
  private static final String LARGE = "x".repeat(120_000);

  private final TestDomain domain = TestDomain.newDomain();

  @TempDir Path directory;

  @Test
  void bothClientsMakeProgressWithABacklogInBothDirections() throws IOException {
    RestMailbox jobsOfJs = withJobs("handheld");
    RestMailbox jobsOfJava = withJobs("scanner");
    RestMailbox reportsOfJs = mailbox("depot");
    RestMailbox reportsOfJava = mailbox("office");

    try (SlowLink linkOfJs = new SlowLink(TestServer.baseUri(), BITS_PER_SECOND);
        SlowLink linkOfJava = new SlowLink(TestServer.baseUri(), BITS_PER_SECOND);
        Program js = syncInJavaScript(linkOfJs);
        RestanteClient java =
            RestanteClient.builder()
                .endpoint(linkOfJava.uri().toString())
                .token(TestServer::adminToken)
                .build()) {
      Outbox outbox = java.outbox(directory.resolve("outbox.db")).start();
      for (int i = 0; i < JOBS; i++) {
        outbox.send(Submission.of(address(reportsOfJava), "r" + i, bytes(i == 1 ? LARGE : SMALL)));
      }
      java.worker(address(jobsOfJava)).handler(_ -> {}).start();

      await()
          .pollInterval(Duration.ofSeconds(1))
          .atMost(Duration.ofSeconds(85))
          .untilAsserted(
              () -> {
                SoftAssertions all = new SoftAssertions();
                all.assertThat(reportsOfJs.count()).as("sent by JavaScript").isGreaterThan(2);
                all.assertThat(reportsOfJava.count()).as("sent by Java").isGreaterThan(2);
                all.assertThat(JOBS - jobsOfJs.count()).as("done by JavaScript").isGreaterThan(5);
                all.assertThat(JOBS - jobsOfJava.count()).as("done by Java").isGreaterThan(5);
                all.assertAll();
              });
      js.requireAlive();
    }
    assertThat(reportsOfJava.pendingIds()).startsWith("r0", "r1", "r2");
  }

  private Program syncInJavaScript(SlowLink link) {
    return Program.of("node", "../client/js/test/handheld.mjs")
        .arguments("sync-all", SMALL, LARGE, SMALL, SMALL, SMALL)
        .variable("BASE", link.uri().toString())
        .variable("DOMAIN", domain.domain())
        .variable("TOKEN", TestServer.adminToken())
        .variable("OUTBOX", directory.resolve("outbox").toString())
        .limit(Duration.ofMinutes(2))
        .start();
  }

  private RestMailbox withJobs(String name) {
    RestMailbox mailbox = mailbox(name);
    for (int i = 0; i < JOBS; i++) {
      mailbox.submit("j" + i, bytes(SMALL)).expect(201);
    }
    return mailbox;
  }

  private RestMailbox mailbox(String name) {
    RestMailbox mailbox = domain.mailboxNamed(name);
    mailbox.put(Map.of()).expect(201);
    return mailbox;
  }

  private static MailboxAddress address(RestMailbox mailbox) {
    return new MailboxAddress(mailbox.domain(), mailbox.name());
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
