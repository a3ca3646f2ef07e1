package io.restante.amqp.link;

import static io.restante.amqp.peer.Frames.attach;
import static io.restante.amqp.peer.Frames.detach;
import static io.restante.amqp.peer.Frames.disposition;
import static io.restante.amqp.peer.Frames.id;
import static io.restante.protocol.resource.Commands.Kind.COMMIT;
import static io.restante.protocol.resource.Commands.Kind.NACK;
import static io.restante.protocol.resource.Commands.Kind.RENEW;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.error.ErrorCode;
import io.restante.protocol.resource.Commands.Command;
import io.restante.protocol.resource.FakeQueue;
import java.time.Duration;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.messaging.Accepted;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.messaging.Outcome;
import org.apache.qpid.proton.amqp.messaging.Properties;
import org.apache.qpid.proton.amqp.messaging.Rejected;
import org.apache.qpid.proton.amqp.transaction.Coordinator;
import org.apache.qpid.proton.amqp.transaction.Declare;
import org.apache.qpid.proton.amqp.transaction.Declared;
import org.apache.qpid.proton.amqp.transaction.Discharge;
import org.apache.qpid.proton.amqp.transaction.TransactionalState;
import org.apache.qpid.proton.amqp.transport.Attach;
import org.apache.qpid.proton.amqp.transport.Close;
import org.apache.qpid.proton.amqp.transport.DeliveryState;
import org.apache.qpid.proton.amqp.transport.Disposition;
import org.apache.qpid.proton.amqp.transport.Role;
import org.apache.qpid.proton.amqp.transport.Transfer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A transaction that accepts one message, and sends another one to a second queue. */
class AmqpTransactionTest extends ReceiverCase {
  private static final int SENDER = 1;
  private static final int COORDINATOR = 2;

  private final FakeQueue replies = services.queue("replies");
  private Transfer received;
  private Binary transaction;

  @BeforeEach
  void declareAndSend() {
    received = receive(1).get(0);
    peer.sendTo(SENDER, replies.path());
    Attach coordinator = attach(COORDINATOR, Role.SENDER, null);
    coordinator.setTarget(new Coordinator());
    peer.send(coordinator);
    transaction =
        ((Declared) peer.transferAndWait(COORDINATOR, new AmqpValue(new Declare()))).getTxnId();
    assertThat(send("reply")).isInstanceOf(Accepted.class);
  }

  @Test
  void workHasNoEffectBeforeItsCommitWhichIsAnsweredLast() {
    accept(true);
    commands.hold(COMMIT);

    discharge(false);
    assertThat(peer.frames()).isEmpty();
    assertNothingSentAnd("LEASED");
    commands.only(COMMIT).finish();

    assertThat(outcome()).isInstanceOf(Accepted.class);
    assertCommitted();
  }

  @Test
  void leaseIsRenewedWhileItsTransactionIsOpen() {
    accept(true);

    peer.stayFor(Duration.ofMinutes(5));
    discharge(false);

    assertCommitted();
  }

  @Test
  void rollbackNacksASettledMessage() {
    accept(true);

    discharge(true);

    assertThat(outcome()).isInstanceOf(Accepted.class);
    assertNothingSentAnd("NACKED ROLLBACK");
  }

  @Test
  void rollbackLeavesAnUnsettledMessageWithItsReceiver() {
    accept(false);

    discharge(true);
    assertThat(outcome()).isInstanceOf(Accepted.class);
    assertNothingSentAnd("LEASED");

    assertThat(peer.answer(received, Accepted.getInstance())).isInstanceOf(Accepted.class);
    assertNothingSentAnd("ACKED");
  }

  @Test
  void endOfTheCoordinatorRollsBack() {
    accept(true);

    peer.send(detach(COORDINATOR));

    assertNothingSentAnd("NACKED ROLLBACK");
  }

  @Test
  void breakBeforeTheCommitRollsBack() {
    accept(true);

    peer.close();

    assertNothingSentAnd("NACKED ROLLBACK");
  }

  @Test
  void breakDuringTheCommitLeavesItsMessagesToIt() {
    commitInFlight();

    peer.close();
    assertNothingSentAnd("LEASED");
    commands.only(COMMIT).finish();

    assertCommitted();
  }

  @Test
  void refusedCommitRollsBack() {
    accept(true);
    replies.delete();

    discharge(false);

    assertThat(((Rejected) outcome()).getError().getCondition().toString())
        .isEqualTo("amqp:transaction:rollback");
    assertNothingSentAnd("NACKED ROLLBACK");
  }

  @Test
  void commitAfterTheEndOfALeaseSendsNothing() {
    accept(true);
    commands.hold(RENEW);
    peer.stayFor(Duration.ofSeconds(60));

    discharge(false);

    assertThat(outcome()).isInstanceOf(Rejected.class);
    assertNothingSentAnd("LEASE_EXPIRED");
  }

  @Test
  void commitWhoseAnswerIsLostIsRepeatedAsTheSameTransaction() {
    commitInFlight().commit();

    commands.only(COMMIT).fail(ErrorCode.UNKNOWN_OUTCOME);
    threads.pass(Duration.ofMillis(500));
    commands.only(COMMIT).finish();

    assertThat(outcome()).isInstanceOf(Accepted.class);
    assertCommitted();
  }

  @Test
  void commitInDoubtClosesTheConnectionWithoutAnOutcome() {
    commitInFlight().commit();

    commands.only(COMMIT).fail(ErrorCode.UNKNOWN_OUTCOME);
    threads.pass(Duration.ofSeconds(30));
    commands.only(COMMIT).fail(ErrorCode.UNAVAILABLE);

    assertThat(((Close) peer.next()).getError().getCondition().toString())
        .isEqualTo("amqp:connection:forced");
    assertCommitted();
  }

  @Test
  void memberAboveTenThousandIsRejectedAndRollsBack() {
    accept(true);
    sendMany(9_998);

    assertThat(send("too-many")).isInstanceOf(Rejected.class);
    discharge(false);

    assertThat(outcome()).isInstanceOf(Rejected.class);
    assertNothingSentAnd("NACKED ROLLBACK");
  }

  @Test
  void tenThousandMembersAreCommitted() {
    accept(true);
    sendMany(9_998);

    discharge(false);

    assertThat(outcome()).isInstanceOf(Accepted.class);
    assertThat(replies.ids()).hasSize(9_999);
  }

  @Test
  void outcomeAfterTheDetachOfItsReceiverFailsTheCommit() {
    peer.send(detach(0));
    accept(true);

    discharge(false);

    assertThat(outcome()).isInstanceOf(Rejected.class);
    assertThat(replies.ids()).isEmpty();
  }

  @Test
  void unknownAddressOfAMessageIsRejectedAtOnce() {
    peer.sendTo(3, null);
    Transfer transfer = peer.nextTransfer(3);
    transfer.setState(inTransaction());
    Properties properties = id("lost");
    properties.setTo(replies.path() + "-unknown");

    peer.send(transfer, properties, TEXT);

    assertThat(((TransactionalState) outcome()).getOutcome()).isInstanceOf(Rejected.class);
  }

  @Test
  void forgottenTransactionFreesItsMemoryAfterHalfAnHour() {
    peer.answer(received, Accepted.getInstance());
    peer.stayFor(Duration.ofMinutes(30).minusSeconds(1));
    assertThat(meter("memory_bytes")).isPositive();

    peer.stayFor(Duration.ofSeconds(1));

    assertThat(meter("memory_bytes")).isZero();
    discharge(false);
    assertThat(outcome()).isInstanceOf(Rejected.class);
    assertThat(replies.ids()).isEmpty();
  }

  @Test
  void messageOfADetachedReceiverIsCommittedWithItsTransaction() {
    accept(true);
    peer.send(detach(0));

    peer.stayFor(Duration.ofMinutes(5));
    discharge(false);

    assertCommitted();
  }

  @Test
  void failedNackOfARollbackIsRepeatedAfterItsReceiverHasDetached() {
    accept(true);
    peer.send(detach(0));
    commands.hold(NACK);
    discharge(true);

    for (int i = 0; i < 10; i++) {
      commands.only(NACK).fail(ErrorCode.UNAVAILABLE);
      threads.pass(Duration.ofMillis(500));
    }
    commands.only(NACK).finish();

    assertNothingSentAnd("NACKED ROLLBACK");
  }

  private Command<?> commitInFlight() {
    accept(true);
    commands.hold(COMMIT);
    discharge(false);
    return commands.only(COMMIT);
  }

  private void accept(boolean settled) {
    TransactionalState state = inTransaction();
    state.setOutcome(Accepted.getInstance());
    peer.send(disposition(received, state, settled));
  }

  private Outcome send(String messageId) {
    Transfer transfer = peer.nextTransfer(SENDER);
    transfer.setState(inTransaction());
    peer.send(transfer, id(messageId), TEXT);
    return ((TransactionalState) outcome()).getOutcome();
  }

  /** Lets time pass, because the rate limit would withhold credit. */
  private void sendMany(int messages) {
    for (int i = 0; i < messages; i++) {
      assertThat(send("reply-" + i)).isInstanceOf(Accepted.class);
      peer.stayFor(Duration.ofMillis(20));
    }
  }

  private void discharge(boolean rollsBack) {
    Discharge discharge = new Discharge();
    discharge.setTxnId(transaction);
    discharge.setFail(rollsBack);
    peer.send(peer.nextTransfer(COORDINATOR), new AmqpValue(discharge));
  }

  private TransactionalState inTransaction() {
    TransactionalState state = new TransactionalState();
    state.setTxnId(transaction);
    return state;
  }

  private DeliveryState outcome() {
    return peer.expect(Disposition.class).getState();
  }

  private void assertCommitted() {
    assertThat(queue.states()).containsExactly("ACKED");
    assertThat(replies.ids()).containsExactly("reply");
  }

  private void assertNothingSentAnd(String stateOfReceived) {
    assertThat(queue.states()).containsExactly(stateOfReceived);
    assertThat(replies.ids()).isEmpty();
  }
}
