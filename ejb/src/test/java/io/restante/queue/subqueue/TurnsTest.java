package io.restante.queue.subqueue;

import static io.restante.queue.QueuePolicy.DEFAULT;
import static io.restante.queue.Subqueue.PLAIN;
import static io.restante.queue.subqueue.TurnsRig.START;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.queue.Subqueue;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which message is leased next, and how many rows are read to find it. */
class TurnsTest {
  private static final Subqueue A = new Subqueue(4, "a");
  private static final Subqueue B = new Subqueue(4, "b");
  private static final Subqueue C = new Subqueue(4, "c");
  private static final Subqueue URGENT_A = new Subqueue(9, "a");

  private TurnsRig queue = new TurnsRig(DEFAULT);

  @AfterEach
  void requireConsistentRows() {
    queue.commit();
  }

  @Test
  void highestPriorityComesFirstAlsoIfItsMessageIsTheNewest() {
    queue.send(new Subqueue(0, null), "0a", "0b");
    queue.send(new Subqueue(3, "a"), "3");
    queue.send(PLAIN, "4");
    queue.send(new Subqueue(5, null), "5");
    queue.changeNode();
    assertThat(queue.receive(4)).containsExactly("5", "4", "3", "0a");

    queue.send(URGENT_A, "9");

    assertThat(queue.receive(4)).containsExactly("9", "0b");
  }

  @Test
  void subqueuesAndPlainMessagesTakeTurnsAcrossReceivesAndNodes() {
    queue.send(A, "a1", "a2", "a3", "a4");
    queue.send(B, "b1", "b2");
    queue.send(PLAIN, "p1", "p2");

    assertThat(queue.receive(2)).containsExactly("p1", "a1");
    queue.commit();
    assertThat(queue.receive(2)).containsExactly("b1", "p2");
    queue.changeNode();
    assertThat(queue.receive(10)).containsExactly("a2", "b2", "a3", "a4");
  }

  @Test
  void subqueueThatBecomesReadyGetsTheLastTurn() {
    queue.send(A, "a1", "a2", "a3");
    queue.send(B, "b1", "b2");
    assertThat(queue.receive(1)).containsExactly("a1");

    queue.send(C, "c1");

    assertThat(queue.receive(4)).containsExactly("b1", "a2", "c1", "b2");
  }

  @Test
  void plainMessagesLoseATurnThatTheyDoNotUse() {
    queue.send(A, "a1", "a2");
    queue.send(B, "b1");
    assertThat(queue.receive(1)).containsExactly("a1");

    queue.send(PLAIN, "p1");

    assertThat(queue.receive(3)).containsExactly("b1", "p1", "a2");
  }

  @Test
  void releasedMessageKeepsItsPlaceAndARetriedOneGoesLast() {
    queue.send(A, "a1", "a2", "a3");
    assertThat(queue.receive(2)).containsExactly("a1", "a2");
    queue.changeNode();

    queue.retry("a1");
    queue.release("a2");

    assertThat(queue.receive(3)).containsExactly("a2", "a3", "a1");
  }

  @Test
  void messageThatIsSetAsideCostsItsSubqueueNoTurn() {
    queue.send(A, "a1", "a2");
    queue.send(B, "b1");
    queue.changeNode();

    assertThat(queue.parkFirst()).isEqualTo("a1");

    assertThat(queue.receive(3)).containsExactly("a2", "b1");
  }

  @Test
  void keyAtItsLimitDelaysNoOtherAndGetsTheLastTurnWhenALeaseEnds() {
    queue = new TurnsRig(DEFAULT.withMaxInFlightPerKey(1));
    queue.send(A, "a1", "a2");
    queue.send(B, "b1");
    assertThat(queue.receive(10)).containsExactly("a1", "b1");
    queue.changeNode();

    queue.send(C, "c1");
    queue.ack("a1");

    assertThat(queue.receive(10)).containsExactly("c1", "a2");
  }

  @Test
  void limitOfAKeyCountsAllItsPrioritiesAndMessagesWithoutAKeyHaveNone() {
    queue = new TurnsRig(DEFAULT.withMaxInFlightPerKey(2));
    queue.send(A, "a1", "a2");
    queue.send(URGENT_A, "urgent");
    queue.send(new Subqueue(1, null), "x1", "x2", "x3");
    queue.changeNode();

    assertThat(queue.receive(10)).containsExactly("urgent", "a1", "x1", "x2", "x3");
  }

  @Test
  void commitReportsNewMessagesOnlyIfTheyMayBeLeased() {
    queue = new TurnsRig(DEFAULT.withMaxInFlightPerKey(1));
    queue.send(A, "a1");
    assertThat(queue.commit()).isTrue();
    assertThat(queue.receive(1)).containsExactly("a1");

    queue.send(A, "a2");
    assertThat(queue.commit()).as("at the limit").isFalse();

    queue.ack("a1");
    assertThat(queue.commit()).as("below the limit").isTrue();
  }

  @Test
  void rateAllowsTheLeasesOfOneSecondAndAStoppedReceiveUsesNoTurn() {
    queue = new TurnsRig(DEFAULT.withMaxLeasesPerSecond(3));
    queue.send(A, "a1", "a2", "a3", "a4");
    queue.send(B, "b1", "b2", "b3", "b4");
    assertThat(queue.receive(10)).containsExactly("a1", "b1", "a2");
    queue.changeNode();

    assertThat(queue.receive(10)).isEmpty();
    assertThat(queue.store.reads).isEmpty();
    assertThat(queue.blockedUntil()).as("a full tenth of a second").hasValue(START.plusMillis(400));

    queue.now = START.plusMillis(400);
    assertThat(queue.receive(10)).containsExactly("b2");
    queue.now = START.plusSeconds(3_600);
    assertThat(queue.receive(10)).as("after a pause").containsExactly("a3", "b3", "a4");
  }

  @Test
  void rateBelowOneAllowsOneLeaseAndAReleasedOneCounts() {
    queue = new TurnsRig(DEFAULT.withMaxLeasesPerSecond(0.1));
    queue.send(A, "a1", "a2");
    assertThat(queue.receive(10)).containsExactly("a1");
    queue.release("a1");

    queue.now = START.plusMillis(9_999);
    assertThat(queue.receive(10)).isEmpty();
    queue.now = START.plusSeconds(10);
    assertThat(queue.receive(10)).containsExactly("a1");
  }

  @Test
  void returnToAMarkUndoesLaterSendsAndSettlementsAndKeepsEarlierOnes() {
    queue = new TurnsRig(DEFAULT.withMaxInFlightPerKey(1));
    queue.send(A, "a1", "a2");
    assertThat(queue.receive(10)).containsExactly("a1");
    queue.send(B, "b1");

    UnitOfWorkSavepoint savepoint = queue.mark();
    queue.ack("a1");
    queue.cancel("b1");
    queue.send(new Subqueue(9, "c"), "undone");
    savepoint.rollback();

    queue.send(C, "c1");
    assertThat(queue.receive(10)).containsExactly("b1", "c1");
  }

  @Test
  void emptySubqueueLeavesNoRow() {
    queue.send(A, "a1", "a2");
    assertThat(queue.receive(1)).containsExactly("a1");
    queue.changeNode();

    queue.ack("a1");
    queue.cancel("a2");
    queue.commit();

    assertThat(queue.store.rows).isEmpty();
    assertThat(queue.store.places).isEmpty();
  }

  @Test
  void receiveReadsOnlyTheTurnsAndMessagesThatItWants() {
    queue.send(A, IntStream.range(0, 200).mapToObj(i -> "a" + i).toArray(String[]::new));
    List<String> others = sendToKeys(200);
    queue.changeNode();

    assertThat(queue.receive(3)).containsExactly("a0", others.get(0), others.get(1));

    assertThat(queue.store.reads).containsExactly(3, 3);
  }

  @Test
  void receiveFromMoreSubqueuesThanOneStatementReadsKeepsTheirOrder() {
    List<String> ids = sendToKeys(100);
    queue.changeNode();

    assertThat(queue.receive(100)).isEqualTo(ids);

    assertThat(queue.store.reads).containsExactly(100, 64, 36);
  }

  @Test
  void nodeThatRemembersTheQueueReadsNothing() {
    queue.send(A, "a1");
    queue.send(B, "b1");
    queue.commit();

    assertThat(queue.receive(10)).containsExactly("a1", "b1");
    queue.ack("a1");
    queue.send(C, "c1");
    queue.commit();

    assertThat(queue.store.reads).isEmpty();
  }

  @Test
  void nodeForgetsALargeQueueAndKeepsItsOrder() {
    List<String> ids = sendToKeys(1_001);
    queue.commit();

    assertThat(queue.receive(2)).isEqualTo(ids.subList(0, 2));

    assertThat(queue.store.reads).containsExactly(2, 2);
  }

  /** Sends one message to each of some new keys. Returns their ids. */
  private List<String> sendToKeys(int count) {
    List<String> ids = IntStream.range(0, count).mapToObj(i -> "k" + i).toList();
    ids.forEach(id -> queue.send(new Subqueue(4, id), id));
    return ids;
  }
}
