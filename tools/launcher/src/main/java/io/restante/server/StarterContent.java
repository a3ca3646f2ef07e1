package io.restante.server;

import static io.restante.server.Output.say;

import io.restante.server.demo.Shop;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.InstantSource;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The mailbox {@code hello}, which first programs can use without a set-up, and the shop of the
 * demo. Both wait until the installation runs, because an operator inspects a restored or paused
 * one. A refusal never stops the servers, because its repair needs their API.
 */
final class StarterContent implements AutoCloseable {

  private final URI root;
  private final String adminToken;
  private final boolean demo;
  private final ScheduledExecutorService steps = Executors.newSingleThreadScheduledExecutor();
  private boolean waiting;
  private Shop shop;

  StarterContent(URI root, String adminToken, boolean demo) {
    this.root = root;
    this.adminToken = adminToken;
    this.demo = demo;
  }

  /** Creates the content at once in the state RUNNING, and otherwise after the resume. */
  void start(Dispatch state) {
    waiting = state != Dispatch.RUNNING;
    if (!waiting) {
      create();
    }
    var unused = steps.scheduleWithFixedDelay(this::step, 0, 1, TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    steps.shutdownNow();
  }

  private void step() {
    if (waiting && Dispatch.ofNode(root).orElse(null) == Dispatch.RUNNING) {
      waiting = false;
      create();
      report("The dispatch state is RUNNING");
    }
    if (shop != null) {
      try {
        shop.step();
      } catch (UncheckedIOException e) {
        report("The shop got no answer, and tries again: " + e.getCause());
      }
    }
  }

  private void create() {
    createMailbox();
    if (demo) {
      try {
        shop =
            new Shop(root.resolve("v1"), adminToken, RunFile.DEMO_DOMAIN, InstantSource.system());
      } catch (IllegalStateException | UncheckedIOException e) {
        report("The demo does not run until you correct this and start again. " + Output.reason(e));
      }
    }
  }

  private void createMailbox() {
    URI mailbox = root.resolve("v1/domains/main/mailboxes/hello");
    try {
      HttpResponse<String> answer = Http.put(mailbox, adminToken, "{}");
      if (answer.statusCode() / 100 != 2) {
        report(
            "PUT %s answered %d: %s%s"
                .formatted(mailbox, answer.statusCode(), answer.body(), adviceFor(answer)));
      }
    } catch (IOException e) {
      report("PUT " + mailbox + " got no answer: " + e);
    }
  }

  private String adviceFor(HttpResponse<String> refusal) {
    if (refusal.body().contains("\"RECOVERY_REQUIRED\"")) {
      return "\nRepair the mailbox:\n\n  "
          + RunFile.curlPost(
              root.resolve("v1/admin/check/repair").toString(),
              adminToken,
              "{\"domain\":\"main\",\"mailbox\":\"hello\"}")
          + "\n";
    }
    return refusal.statusCode() / 100 == 4 && refusal.statusCode() != 429
        ? "\nIf the admin token has lost its rights, delete the file admin-token in the data"
            + " directory. The next start then creates a new administrator."
        : "";
  }

  /** A stop interrupts the requests, which is no failure. */
  private void report(String what) {
    if (!steps.isShutdown()) {
      say(what);
    }
  }
}
