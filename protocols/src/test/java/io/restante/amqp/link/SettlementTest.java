package io.restante.amqp.link;

import static io.restante.amqp.peer.Frames.attach;
import static io.restante.amqp.peer.Frames.disposition;
import static io.restante.amqp.peer.Frames.flow;
import static io.restante.protocol.resource.Commands.Kind.ACK;
import static io.restante.protocol.resource.Commands.Kind.RENEW;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.error.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.messaging.Accepted;
import org.apache.qpid.proton.amqp.messaging.MessageAnnotations;
import org.apache.qpid.proton.amqp.messaging.Modified;
import org.apache.qpid.proton.amqp.messaging.Rejected;
import org.apache.qpid.proton.amqp.messaging.Released;
import org.apache.qpid.proton.amqp.transport.Attach;
import org.apache.qpid.proton.amqp.transport.DeliveryState;
import org.apache.qpid.proton.amqp.transport.Disposition;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;
import org.apache.qpid.proton.amqp.transport.Role;
import org.apache.qpid.proton.amqp.transport.Transfer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The outcomes of a receiver, before and after the renewal and the end of their leases. */
class SettlementTest extends ReceiverCase {
  private static final Accepted ACCEPTED = Accepted.getInstance();

  @Test
  void eachOutcomeHasItsEffect() {
    Modified failed = new Modified();
    failed.setDeliveryFailed(true);
    Rejected rejected = new Rejected();
    rejected.setError(new ErrorCondition(Symbol.valueOf("shop:no-stock"), "No lamps"));
    List<DeliveryState> outcomes =
        List.of(ACCEPTED, Released.getInstance(), failed, rejected, undeliverable());
    List<Transfer> transfers = receive(5);

    for (int i = 0; i < outcomes.size(); i++) {
      assertThat(peer.answer(transfers.get(i), outcomes.get(i))).hasSameClassAs(outcomes.get(i));
    }

    assertThat(queue.states())
        .containsExactly(
            "ACKED", "READY", "NACKED MODIFIED", "PARKED shop:no-stock", "PARKED UNDELIVERABLE");
  }

  @Test
  void secondReleaseOfAMessageIsANack() {
    peer.answer(receive(1).get(0), Released.getInstance());
    peer.send(flow(0, 2));

    peer.answer(peer.expect(Transfer.class), Released.getInstance());

    assertThat(queue.states()).containsExactly("NACKED RELEASED");
  }

  @Test
  void messageThatExpiresInThePrefetchIsNoDeadLetter() {
    queue.add(2, 1, threads.now().plusSeconds(20));
    attachWith(2);
    List<Transfer> prefetched = peer.expectTransfers(2);

    // The clock of the client may be a second ahead.
    threads.pass(Duration.ofMillis(18_999));
    peer.answer(prefetched.get(0), undeliverable());
    threads.pass(Duration.ofMillis(1));
    peer.answer(prefetched.get(1), undeliverable());

    assertThat(queue.states()).containsExactly("PARKED UNDELIVERABLE", "READY");
  }

  @Test
  void outcomeIsConfirmedAfterItsCommit() {
    Transfer held = receive(1).get(0);
    commands.hold(ACK);

    peer.send(disposition(held, ACCEPTED, false));
    assertThat(peer.frames()).isEmpty();
    commands.only(ACK).finish();

    assertThat(peer.expect(Disposition.class).getState()).isInstanceOf(Accepted.class);
  }

  @Test
  void acksInFlightAreStoredAfterABreak() {
    List<Transfer> held = receive(5);
    commands.hold(ACK);
    held.forEach(message -> peer.send(disposition(message, ACCEPTED, true)));
    peer.close();
    assertThat(commands.held()).hasSize(5);

    List.copyOf(commands.held()).forEach(command -> command.finish());

    assertThat(queue.states()).containsOnly("ACKED");
  }

  @Test
  void messageWhoseAckIsInFlightIsNotReturnedByABreak() {
    List<Transfer> held = receive(2);
    commands.hold(ACK);
    peer.send(disposition(held.get(0), ACCEPTED, true));

    peer.close();
    commands.only(ACK).finish();

    assertThat(queue.states()).containsExactly("ACKED", "NACKED CONNECTION_LOST");
  }

  @Test
  void leaseIsRenewedAfterHalfOfItsTimeAndNotAfterItsSettlement() {
    List<Transfer> held = receive(2);
    threads.pass(Duration.ofSeconds(29));
    assertThat(queue.leaseLeft("m2")).hasSeconds(31);
    commands.hold(ACK);
    peer.send(disposition(held.get(0), ACCEPTED, false));

    threads.pass(Duration.ofSeconds(1));

    assertThat(queue.leaseLeft("m1")).hasSeconds(30);
    assertThat(queue.leaseLeft("m2")).hasSeconds(60);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void outcomeDuringARenewalCounts(boolean renewalIsFirst) {
    Transfer held = receive(1).get(0);
    commands.hold(RENEW, ACK);
    threads.pass(Duration.ofSeconds(35));

    peer.send(disposition(held, ACCEPTED, false));
    commands.only(renewalIsFirst ? RENEW : ACK).finish();
    commands.only(renewalIsFirst ? ACK : RENEW).finish();

    assertThat(peer.expect(Disposition.class).getState()).isInstanceOf(Accepted.class);
    peer.stayFor(Duration.ofMinutes(2));
    assertThat(commands.held()).isEmpty();
    assertThat(queue.states()).containsExactly("ACKED");
  }

  @Test
  void failedRenewalIsRepeated() {
    receive(1);
    commands.hold(RENEW);
    threads.pass(Duration.ofSeconds(30));

    commands.only(RENEW).fail(ErrorCode.OVERLOADED);
    commands.resume();
    peer.stayFor(Duration.ofMinutes(2));

    assertThat(queue.states()).containsExactly("LEASED");
  }

  @Test
  void renewalFollowsALowerLimitOfTheQueue() {
    receive(1);

    queue.limitLeases(10);
    peer.stayFor(Duration.ofMinutes(2));

    assertThat(queue.states()).containsExactly("LEASED");
  }

  @Test
  void outcomeAfterARenewalThatCameTooLateIsAnsweredWithReleased() {
    Transfer held = receive(1).get(0);
    commands.hold(RENEW);
    peer.stayFor(Duration.ofSeconds(60));
    commands.only(RENEW).finish();

    assertThat(peer.answer(held, ACCEPTED)).isInstanceOf(Released.class);
    assertThat(meter("late_acknowledgements_total")).isOne();
  }

  @Test
  void leaseIsRenewedUntilItsLinkHasSettledNothingForHalfAnHour() {
    queue.limitLeases(2);
    List<Transfer> held = receive(2);
    peer.stayFor(Duration.ofMinutes(1));
    peer.answer(held.get(0), ACCEPTED);

    peer.stayFor(Duration.ofMinutes(30));
    assertThat(queue.states()).containsExactly("ACKED", "LEASED");
    assertThat(queue.deliveries("m2")).isOne();
    peer.stayFor(Duration.ofSeconds(2));

    assertThat(queue.states()).containsExactly("ACKED", "LEASE_EXPIRED");
    assertThat(peer.answer(held.get(1), ACCEPTED)).isInstanceOf(Released.class);
  }

  @Test
  void failedAckIsRepeatedUntilItsLeaseEnds() {
    Transfer held = receive(1).get(0);
    commands.hold(ACK);
    peer.send(disposition(held, ACCEPTED, false));

    for (int i = 0; i < 120; i++) {
      commands.only(ACK).fail(ErrorCode.UNAVAILABLE);
      peer.stayFor(Duration.ofMillis(500));
    }
    assertThat(peer.frames()).isEmpty();
    commands.only(ACK).fail(ErrorCode.UNAVAILABLE);

    assertThat(peer.expect(Disposition.class).getState()).isInstanceOf(Released.class);
  }

  @Test
  void receiverWithTheTokenMayAcknowledgeOverRest() {
    queue.add(1);
    Attach attach = attach(0, Role.RECEIVER, queue.path());
    attach.setDesiredCapabilities(Symbol.valueOf("restante:token"));
    peer.send(attach);
    peer.send(flow(0, 1));
    Transfer held = peer.expect(Transfer.class);
    Map<Symbol, Object> annotations = peer.section(MessageAnnotations.class).getValue();

    queue.acknowledge((String) annotations.get(Symbol.valueOf("x-opt-restante-token")));

    assertThat(peer.answer(held, ACCEPTED)).isInstanceOf(Accepted.class);
    assertThat(meter("late_acknowledgements_total")).isZero();
  }

  private static Modified undeliverable() {
    Modified undeliverable = new Modified();
    undeliverable.setUndeliverableHere(true);
    return undeliverable;
  }
}
