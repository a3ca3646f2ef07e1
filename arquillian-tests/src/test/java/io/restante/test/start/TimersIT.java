package io.restante.test.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.Test;

/** The timers of all maintenance tasks, as the management console shows them. */
class TimersIT {

  /** Each line has a task, and the seconds of its schedule. */
  private static final String TASKS =
      """
      expire envelopes, */5
      delete expired records, 4/10
      delete old tombstones, */10
      store when receivers were seen, 8/10
      delete expired answers, 5/10
      erase principals, 1/2
      delete old audit records, 30
      refresh known resources, */2
      refresh the signing keys, *
      compare counters with rows, 45
      compare the counters of older resources, 1/10
      examine new grants, 12
      end the grants of devices without a mailbox, 27
      count inconsistent resources, 7/10
      apply retention changes, 3/5
      confirm the encryption key, 5
      encrypt bodies with the current key, 25
      delete finished outbox events, 3/10
      purge the inbox, 9/10
      encrypt old errors of the inbox, 35
      publish outbox events, *
      reconcile outbox events, 9/10
      count outbox events, 8/10
      count waiting reports, 6/10
      measure the oldest due work, 9/10
      apply due transitions of messages, *
      take in messages of applications, *
      recover prepared commits, *
      move dead letters to their queues, *
      publish delayed events, *
      delete old decisions, 8/10
      delete old receipts, 4/10
      count the backlogs of queues, 7/10
      delete abandoned temporary queues, 6/10
      delete abandoned temporary groups, 6/10
      delete abandoned temporary topics, 6/10
      delete the correlation ids of finished messages, 5/10
      delete finished redrives, 4/10
      redrive dead letters, *
      delete the senders of finished messages, 7/10
      forward envelopes, *
      forward messages, *
      push messages, *
      read the dispatch state, *
      check the database, *
      delete finished sagas, 41
      delete old occurrences and ended schedules, 43
      apply new time zone data, 47
      store samples, 1
      read the gauges of resources, 5/10
      remove stale references, 52
      delete old samples, 16/20
      store the last uses of tokens, 2/10
      store the waits of groups, 13/30
      report the consumers of this node, 8/10
      report the readiness of this node, 6/10
      report that this node runs, 4/10
      delete old receipts of groups, 4/10
      delete rows of removed events, 6/10
      delete the samples of deleted resources, 20
      move idle groups past excluded events, 1/10
      park events without attempts left, 8/10
      remove old events, 2/10
      warn of groups that may lose events, 8/10
      """;

  @Test
  void eachTaskHasOneActiveTimerWithItsSchedule() {
    List<ModelNode> timers = Timers.ofAllTasks();

    assertThat(timers)
        .map(
            timer ->
                timer.get("info").asString() + ", " + timer.get("schedule", "second").asString())
        .containsExactlyInAnyOrderElementsOf(TASKS.lines().toList());
    assertThat(timers)
        .allSatisfy(
            timer -> {
              assertThat(timer.get("active").asBoolean()).isTrue();
              assertThat(timer.get("calendar-timer").asBoolean()).isTrue();
              assertThat(timer.get("persistent").asBoolean()).isFalse();
              assertThat(timer.get("time-remaining").asLong()).isLessThanOrEqualTo(3_600_000);
            });
  }
}
