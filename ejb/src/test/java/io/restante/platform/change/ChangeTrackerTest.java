package io.restante.platform.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The statements and the notifications of a node that has 2,000 principals in its cache. */
class ChangeTrackerTest {
  private static final List<String> PRINCIPALS =
      IntStream.range(0, 2_000).mapToObj(i -> "p" + i).toList();

  private final ChangeRig rig = new ChangeRig();
  private final ChangeRig.Node node = rig.new Node();

  @BeforeEach
  void warmUp() {
    PRINCIPALS.forEach(rig::changeUnlogged);
    run(1);
    getAll();
    node.statements = 0;
    node.notified.clear();
  }

  @Test
  void entriesInUseCostOneStatementForAThousandInTwoMinutes() {
    for (int minute = 0; minute < 10; minute++) {
      run(60);
      getAll();
    }

    assertThat(node.statements).isEqualTo(10);
    assertThat(node.notified).isEmpty();
  }

  @Test
  void unusedEntriesAreReadNoMoreAfterFiveMinutes() {
    run(600);

    assertThat(node.statements).isEqualTo(4);
  }

  @Test
  void changeEvictsOnlyItsPrincipal() {
    rig.change("p7");

    run(1);
    getAll();

    assertThat(node.statements).isEqualTo(1);
    assertThat(node.notified).containsExactly("p7");
  }

  @Test
  void restartOfTheDatabaseBetweenTwoReadsCountsAsAChange() {
    long before = node.tracker.now();
    rig.serverRun++;

    run(1);

    assertThat(node.tracker.mayHaveChangedSince(Change.ofResource("MAILBOX", 1), before)).isTrue();
  }

  @Test
  void nodeIsDisconnectedFromTwoSecondsAfterItsLastReadUntilTheNext() {
    rig.pass(Duration.ofSeconds(2));
    assertThat(node.tracker.isDisconnected()).isTrue();

    node.follow();

    assertThat(node.tracker.isDisconnected()).isFalse();
  }

  @Test
  void outageCountsAsAChangeBeforeTheDatabaseIsBack() {
    long before = node.tracker.now();
    run(1);
    Change mailbox = Change.ofResource("MAILBOX", 1);
    assertThat(node.tracker.mayHaveChangedSince(mailbox, before)).isFalse();

    assertThatIllegalStateException()
        .isThrownBy(
            () ->
                node.tracker.follow(
                    from -> {
                      throw new IllegalStateException();
                    }));

    assertThat(node.tracker.mayHaveChangedSince(mailbox, before)).isTrue();
    assertThat(node.tracker.mayHaveChangedSince(mailbox, node.tracker.now())).isFalse();
  }

  @Test
  void afterAFailedReadAllAreReloadedInBatchesBeforeTheNotification() {
    assertThatIllegalStateException()
        .isThrownBy(
            () ->
                node.tracker.follow(
                    from -> {
                      throw new IllegalStateException();
                    }));
    rig.changeUnlogged("p7");

    node.follow();
    assertThat(node.notified).isEmpty();
    node.tracker.refreshCaches();
    getAll();

    assertThat(node.statements).isEqualTo(2);
    assertThat(node.notified).containsExactly("p7", "all");
  }

  @Test
  void refreshFindsADeletionBySql() {
    rig.versions.remove("p7");

    run(120);

    assertThat(node.notified).containsExactly("p7");
    assertThat(node.cache.get("p7")).isEmpty();
  }

  @Test
  void changeBySqlTakesFiveMinutesIfTheRefreshDoesNotRun() {
    long changed = rig.changeUnlogged("p7");

    for (int second = 0; second < 300; second++) {
      assertThat(node.cache.get("p7").orElseThrow()).isNotEqualTo(changed);
      rig.pass(Duration.ofSeconds(1));
      node.follow();
    }

    assertThat(node.cache.get("p7")).contains(changed);
  }

  @Test
  void unknownKeyIsCachedForTwoSeconds() {
    assertThat(node.cache.get("new")).isEmpty();
    long created = rig.changeUnlogged("new");

    run(1);
    assertThat(node.cache.get("new")).isEmpty();
    run(1);
    assertThat(node.cache.get("new")).contains(created);
  }

  @Test
  void lateReadOfTheLogSuspendsTheTrustAndEvictsNothing() {
    rig.pass(Duration.ofSeconds(2));
    assertThat(node.cache.get("p7")).isPresent();

    run(1);
    getAll();

    assertThat(node.statements).isEqualTo(1);
  }

  @Test
  void listenersLearnOfTheSwitchInBothDirections() {
    rig.isOn = false;
    run(2);
    rig.isOn = true;
    run(2);

    assertThat(node.notified).containsExactly("on: false", "on: true", "all");
  }

  private void run(int seconds) {
    for (int i = 0; i < seconds; i++) {
      rig.pass(Duration.ofSeconds(1));
      node.follow();
      node.tracker.refreshCaches();
    }
  }

  private void getAll() {
    assertThat(PRINCIPALS)
        .allMatch(each -> node.cache.get(each).orElseThrow().equals(rig.versions.get(each)));
  }
}
