package io.restante.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The totals and the advice of {@code restantectl status}. */
class StatusTest extends StubbedNodeCase {
  private static final JsonObject IDLE = JsonObject.of("totals", JsonObject.EMPTY);

  @Test
  void deadLettersOfQueuesAndGroupsAreSummed() {
    JsonObject totals =
        JsonObject.of("storedMessages", 9)
            .with("inFlightMessages", 1)
            .with("deadLetterMessages", 4)
            .with("groupDeadLetters", 3);

    assertThat(status("RUNNING", JsonObject.of("totals", totals)))
        .containsPattern("MESSAGES +LEASED +DEAD .*\n9 +1 +7 ")
        .doesNotContain("resume");
  }

  @Test
  void pausedInstallationGetsTheCommandToResume() {
    assertThat(status("PAUSED", IDLE)).contains("restantectl resume installation");
  }

  @Test
  void restoredInstallationGetsTheCommandThatComesBeforeTheResume() {
    assertThat(status("RESTORED", IDLE)).contains("restantectl restored --help");
  }

  @Test
  void pausedQueueGetsTheCommandToResume() {
    JsonObject paused =
        JsonObject.of("reason", "PAUSED").with("resource", "queues/orders").with("count", 2);

    assertThat(status("RUNNING", IDLE.with("attention", List.of(paused))))
        .contains("restantectl resume queue orders");
  }

  @Test
  void failingWebhookOfTheDomainGetsTheCommandToShowIt() {
    JsonObject failing = JsonObject.of("reason", "FAILING").with("resource", "mailboxes/*");

    assertThat(status("RUNNING", IDLE.with("attention", List.of(failing))))
        .contains("restantectl webhook show --all-mailboxes");
  }

  @Test
  void failingForwardOfAMailboxGetsTheCommandToShowIt() {
    JsonObject failing =
        JsonObject.of("reason", "FAILING")
            .with("resource", "mailboxes/office")
            .with("sender", "forward");

    assertThat(status("RUNNING", IDLE.with("attention", List.of(failing))))
        .contains("restantectl show mailbox-forward office");
  }

  @Test
  void otherProblemOfAllMailboxesIsNoFailingWebhook() {
    JsonObject other = JsonObject.of("reason", "NEARLY_FULL").with("resource", "mailboxes/*");

    assertThat(status("RUNNING", IDLE.with("attention", List.of(other))))
        .contains("NEARLY_FULL")
        .doesNotContain("webhook");
  }

  @Test
  void administratorSeesUntilWhenTheWayBackIsOpen() {
    JsonObject open =
        JsonObject.of("earlierVersion", "0.7.0").with("completesAt", "2030-01-01T10:00:00Z");

    assertThat(statusWith(open)).contains("go back to version 0.7.0 until 2030-01-01T10:00:00Z.");
    assertThat(statusWith(open.with("earlierNodes", List.of("a", "b"))))
        .contains("until an hour after the last heartbeat of a, b.");
    assertThat(statusWith(JsonObject.of("complete", true))).contains("Only a backup leads back");
  }

  private String statusWith(JsonObject upgrade) {
    JsonObject administrator =
        JsonObject.of(
            "grants",
            List.of(
                JsonObject.of("capability", "admin").with("domain", "*").with("resource", "*")));
    answers.addAll(
        List.of(JsonObject.EMPTY, administrator, IDLE, JsonObject.of("upgrade", upgrade)));
    return restantectl("status", 0);
  }

  private String status(String dispatch, JsonObject overview) {
    answers.addAll(List.of(JsonObject.EMPTY, JsonObject.of("dispatch", dispatch), overview));
    return restantectl("status", 0);
  }
}
