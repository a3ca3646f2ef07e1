package io.restante.amqp.link;

import static io.restante.amqp.peer.Frames.attach;
import static io.restante.amqp.peer.Frames.flow;
import static io.restante.protocol.resource.Commands.Kind.RECEIVE;
import static io.restante.protocol.resource.Commands.Kind.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.amqp.connection.Farewell;
import io.restante.error.ErrorCode;
import io.restante.protocol.resource.Commands.Command;
import java.time.Duration;
import java.util.List;
import org.apache.qpid.proton.amqp.UnsignedInteger;
import org.apache.qpid.proton.amqp.UnsignedLong;
import org.apache.qpid.proton.amqp.transport.Attach;
import org.apache.qpid.proton.amqp.transport.Detach;
import org.apache.qpid.proton.amqp.transport.Flow;
import org.apache.qpid.proton.amqp.transport.Role;
import org.apache.qpid.proton.amqp.transport.Transfer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The credit and the end of a receiving link, above all while a receive is in flight. */
class ConsumerLinkTest extends ReceiverCase {
  @Test
  void messageIsTransferredAfterTheCommitOfItsLeaseAndWithinTheCredit() {
    queue.add(3);
    commands.hold(RECEIVE);

    attachWith(2);
    assertThat(peer.frames()).isEmpty();
    commands.only(RECEIVE).finish();

    assertThat(peer.messageIds()).containsExactly("m1", "m2");
    assertThat(queue.states()).containsExactly("LEASED", "LEASED", "READY");
    assertThat(commands.held()).isEmpty();
  }

  @Test
  void moreCreditDuringAReceiveWaitsForItsPage() {
    Command<?> receive = leaseInFlight(3, 1);

    peer.send(flow(0, 3));
    assertThat(commands.held()).containsExactly(receive);
    commands.resume();

    assertThat(peer.messageIds()).containsExactly("m1", "m2", "m3");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void lessCreditDuringAReceiveReleasesTheRestOfItsPage(int credit) {
    Command<?> receive = leaseInFlight(3, 3);

    peer.send(flow(0, credit));
    receive.finish();

    assertThat(peer.messageIds()).isEqualTo(queue.ids().subList(0, credit));
    assertThat(queue.count("READY")).isEqualTo(3 - credit);
  }

  @Test
  void withdrawnCreditEndsAReceiveThatWaits() {
    attachWith(1);

    peer.send(flow(0, 0));
    queue.add(1);

    assertThat(queue.deliveries("m1")).isZero();
  }

  @Test
  void drainEndsAReceiveThatWaitsAtOnce() {
    attachWith(5);

    drain(5);

    expectDrained(5);
    queue.add(1);
    assertThat(queue.deliveries("m1")).isZero();
  }

  @Test
  void drainDuringAReceiveEndsAfterItsPageAndTheMessagesBehindIt() {
    Command<?> receive = leaseInFlight(1, 5);
    queue.add(1);

    drain(5);
    assertThat(peer.frames()).isEmpty();
    receive.finish();
    commands.resume();

    assertThat(List.of(peer.next(), peer.next())).hasOnlyElementsOfType(Transfer.class);
    expectDrained(5);
  }

  @Test
  void emptyPageFromBeforeADrainDoesNotEndIt() {
    attachWith(0);
    commands.hold(RECEIVE);
    drain(1);
    commands.only(RECEIVE).commit();
    queue.add(1);

    drain(2);
    commands.resume();

    assertThat(peer.next()).isInstanceOf(Transfer.class);
    expectDrained(2);
  }

  @Test
  void drainEndsAfterTheTransfersThatWaitForTheSessionWindow() {
    queue.add(1);
    attachWith(0);
    Flow closedWindow = flow(0, 5);
    closedWindow.setIncomingWindow(UnsignedInteger.ZERO);
    closedWindow.setDrain(true);

    peer.send(closedWindow);
    assertThat(peer.frames()).isEmpty();
    drain(5);

    assertThat(peer.next()).isInstanceOf(Transfer.class);
    expectDrained(5);
  }

  @Test
  void receiverThatSettlesNothingGetsAHundredMessagesAtOnceAndAThousandInTheEnd() {
    queue.add(1_001);

    attachWith(2_000);
    assertThat(peer.messageIds()).hasSize(100);

    peer.stayFor(Duration.ofSeconds(10));
    assertThat(peer.messageIds()).hasSize(900);
    drain(2_000);
    expectDrained(2_000);
    assertThat(queue.deliveries("m1001")).isZero();
  }

  @Test
  void receiverWithoutCreditIsDetachedWhenItsQueueIsDeleted() {
    attachWith(0);

    queue.delete();
    peer.stayFor(Duration.ofSeconds(3));

    assertThat(peer.expect(Detach.class).getError()).isNotNull();
  }

  @Test
  void flowWithEchoGetsTheStateOfItsLinkOrItsSession() {
    receive(1);
    Flow flow = flow(0, 5);
    flow.setEcho(true);

    peer.send(flow);
    Flow ofLink = peer.expect(Flow.class);
    flow.setHandle(null);
    flow.setLinkCredit(null);
    peer.send(flow);
    Flow ofSession = peer.expect(Flow.class);

    assertThat(List.of(ofLink.getDeliveryCount().intValue(), ofLink.getLinkCredit().intValue()))
        .containsExactly(1, 4);
    assertThat(ofSession.getHandle()).isNull();
    assertThat(List.of(ofLink.getEcho(), ofSession.getEcho())).containsOnly(false);
  }

  @ParameterizedTest
  @EnumSource
  void farewellBeforeTheCommitOfAReceiveLeasesNothing(Farewell farewell) {
    queue.add(1);
    commands.hold(RECEIVE);
    attachWith(1);

    peer.send(farewell.frame());
    commands.resume();

    assertThat(peer.next()).hasSameClassAs(farewell.frame());
    assertThat(queue.deliveries("m1")).isZero();
  }

  @ParameterizedTest
  @EnumSource
  void farewellAfterTheCommitOfAReceiveIsAnsweredAfterTheRelease(Farewell farewell) {
    Command<?> receive = leaseInFlight(2, 2);
    commands.hold(RELEASE);

    peer.send(farewell.frame());
    receive.finish();
    assertThat(peer.frames()).isEmpty();
    commands.only(RELEASE).finish();

    assertThat(peer.frames()).singleElement().hasSameClassAs(farewell.frame());
    assertThat(queue.states()).containsExactly("READY", "READY");
  }

  @ParameterizedTest
  @EnumSource
  void pageThatArrivesLongAfterAFarewellIsReleased(Farewell farewell) {
    Command<?> receive = leaseInFlight(2, 2);

    peer.send(farewell.frame());
    threads.pass(Duration.ofSeconds(10));
    receive.finish();

    assertThat(peer.frames()).singleElement().hasSameClassAs(farewell.frame());
    assertThat(queue.states()).containsExactly("READY", "READY");
  }

  @ParameterizedTest
  @EnumSource
  void pageAndFarewellInOneStepReleaseTheMessages(Farewell farewell) {
    Command<?> receive = leaseInFlight(2, 2);

    threads.together(
        () -> {
          peer.send(farewell.frame());
          receive.finish();
        });

    assertThat(queue.states()).containsExactly("READY", "READY");
    assertThat(peer.frames()).last().hasSameClassAs(farewell.frame());
  }

  @Test
  void breakDuringAReceiveCostsItsMessagesNoAttempt() {
    Command<?> receive = leaseInFlight(2, 2);

    peer.close();
    receive.finish();

    assertThat(queue.states()).containsExactly("READY", "READY");
  }

  @Test
  void brokenConnectionCountsOnlyForItsOldestMessage() {
    receive(2);

    peer.close();

    assertThat(queue.states()).containsExactly("NACKED CONNECTION_LOST", "READY");
  }

  @Test
  void failedReceiveIsRepeatedAfterASecond() {
    queue.add(1);
    commands.hold(RECEIVE);
    attachWith(1);

    commands.only(RECEIVE).fail(ErrorCode.UNAVAILABLE);
    threads.pass(Duration.ofMillis(999));
    assertThat(commands.held()).isEmpty();
    threads.pass(Duration.ofMillis(1));
    commands.only(RECEIVE).finish();

    assertThat(peer.messageIds()).containsExactly("m1");
  }

  @Test
  void messageAboveTheLimitOfTheReceiverIsReleasedWithItsPage() {
    queue.add(1, 2_000, null);
    queue.add(1);
    Attach attach = attach(0, Role.RECEIVER, queue.path());
    attach.setMaxMessageSize(UnsignedLong.valueOf(1_000));
    peer.send(attach);
    peer.expect(Attach.class);

    peer.send(flow(0, 2));

    assertThat(((Detach) peer.next()).getError().getCondition().toString())
        .isEqualTo("amqp:link:message-size-exceeded");
    assertThat(queue.states()).containsExactly("READY", "READY");
  }

  @Test
  void deletedQueueDetachesItsLinks() {
    attachWith(1);
    peer.sendTo(1, queue.path());

    queue.delete();
    threads.pass(Duration.ofSeconds(10));

    assertThat(List.of(peer.expect(Detach.class), peer.expect(Detach.class)))
        .extracting(detach -> detach.getError().getCondition().toString())
        .containsOnly("amqp:resource-deleted");
  }

  @Test
  void reserveAnswersTheNextCreditWithoutAReceive() {
    fillReserve();
    commands.hold(RECEIVE);

    peer.send(flow(0, 13));

    assertThat(peer.messageIds()).containsExactly("m12", "m13");
  }

  @Test
  void reserveIsReleasedAfterAHundredMilliseconds() {
    fillReserve();

    threads.pass(Duration.ofMillis(99));
    assertThat(queue.count("LEASED")).isEqualTo(21);
    threads.pass(Duration.ofMillis(1));

    assertThat(queue.count("LEASED")).isEqualTo(11);
  }

  @Test
  void pageInFlightDoesNotOvertakeAReleasedReserve() {
    fillReserve();
    commands.hold(RECEIVE);
    peer.send(flow(0, 13));
    Command<?> behindTheReserve = commands.only(RECEIVE);
    behindTheReserve.commit();
    threads.pass(Duration.ofMillis(100));

    peer.send(flow(0, 15));
    behindTheReserve.finish();
    commands.resume();

    assertThat(peer.messageIds()).containsExactly("m12", "m13", "m14", "m15");
  }

  /** Returns a receive whose leases are committed, while the link does not know of them. */
  private Command<?> leaseInFlight(int messages, int credit) {
    queue.add(messages);
    commands.hold(RECEIVE);
    attachWith(credit);
    Command<?> receive = commands.only(RECEIVE);
    receive.commit();
    return receive;
  }

  /** Takes 11 messages so fast that the link leases 10 more. */
  private void fillReserve() {
    receive(10);
    queue.add(30);
    threads.pass(Duration.ofMillis(20));
    peer.send(flow(0, 11));
    assertThat(peer.messageIds()).containsExactly("m11");
    assertThat(queue.count("LEASED")).isEqualTo(21);
  }

  private void expectDrained(int deliveryCount) {
    Flow drained = (Flow) peer.next();
    assertThat(List.of(drained.getDeliveryCount().intValue(), drained.getLinkCredit().intValue()))
        .containsExactly(deliveryCount, 0);
  }
}
