package io.restante.amqp.link;

import static io.restante.amqp.peer.Frames.id;
import static io.restante.amqp.peer.Frames.nested;
import static io.restante.protocol.resource.Commands.Kind.SEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.amqp.connection.Farewell;
import io.restante.amqp.connection.MemoryPeer;
import io.restante.amqp.connection.NodeCase;
import io.restante.error.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.UnsignedInteger;
import org.apache.qpid.proton.amqp.messaging.Accepted;
import org.apache.qpid.proton.amqp.messaging.Header;
import org.apache.qpid.proton.amqp.messaging.Properties;
import org.apache.qpid.proton.amqp.messaging.Rejected;
import org.apache.qpid.proton.amqp.transport.Close;
import org.apache.qpid.proton.amqp.transport.DeliveryState;
import org.apache.qpid.proton.amqp.transport.Detach;
import org.apache.qpid.proton.amqp.transport.Disposition;
import org.apache.qpid.proton.amqp.transport.Flow;
import org.apache.qpid.proton.amqp.transport.Transfer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The messages of a sender, from their transfer to their outcome. */
class ProducerLinkTest extends NodeCase {
  private final MemoryPeer peer = open();

  @BeforeEach
  void attachSender() {
    peer.sendTo(0, queue.path());
  }

  @Test
  void messageIsAcceptedOnlyAfterItsCommit() {
    commands.hold(SEND);

    send("m1");
    peer.stayFor(Duration.ofMinutes(1));
    assertThat(peer.frames()).isEmpty();
    commands.only(SEND).finish();

    assertThat(outcomes()).singleElement().isInstanceOf(Accepted.class);
    assertThat(queue.ids()).containsExactly("m1");
  }

  @Test
  void transfersBehindARepeatedCommandKeepTheirOrderAndShareItsCommit() {
    commands.hold(SEND);
    send("m1");
    send("m2");

    commands.only(SEND).fail(ErrorCode.OVERLOADED);
    send("m3");
    assertThat(commands.held()).isEmpty();
    threads.pass(Duration.ofMillis(500));
    commands.only(SEND).finish();

    assertThat(queue.ids()).containsExactly("m1", "m2", "m3");
    assertThat(outcomes()).hasSize(3).hasOnlyElementsOfType(Accepted.class);
  }

  @Test
  void messageIsRejectedAfterThirtySecondsWithoutADatabase() {
    commands.hold(SEND);
    send("m1");

    failForThirtySeconds();

    assertThat(outcomes()).singleElement().isInstanceOf(Rejected.class);
    assertThat(queue.ids()).isEmpty();
  }

  @Test
  void messageThatMayBeStoredGetsNoOutcome() {
    commands.hold(SEND);
    send("m1");
    commands.only(SEND).commit();
    commands.only(SEND).fail(ErrorCode.UNKNOWN_OUTCOME);
    threads.pass(Duration.ofMillis(500));

    failForThirtySeconds();

    Map<?, ?> info = ((Detach) peer.next()).getError().getInfo();
    assertThat(info.get(Symbol.valueOf("code"))).isEqualTo("UNKNOWN_OUTCOME");
  }

  @Test
  void messageWithoutAnIdIsStoredOnceIfItsCommandIsRepeated() {
    commands.hold(SEND);
    peer.send(peer.nextTransfer(0), TEXT);
    commands.only(SEND).commit();

    commands.only(SEND).fail(ErrorCode.UNKNOWN_OUTCOME);
    threads.pass(Duration.ofMillis(500));
    commands.only(SEND).finish();

    assertThat(outcomes()).singleElement().isInstanceOf(Accepted.class);
    assertThat(queue.ids()).hasSize(1);
  }

  @Test
  void messageThatExpiresBeforeItsCommitIsAcceptedAndNotStored() {
    Header header = new Header();
    header.setTtl(UnsignedInteger.valueOf(100));
    commands.hold(SEND);
    peer.send(peer.nextTransfer(0), header, TEXT);

    threads.pass(Duration.ofMillis(100));
    commands.only(SEND).finish();

    assertThat(outcomes()).singleElement().isInstanceOf(Accepted.class);
    assertThat(queue.ids()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void outcomesComeBeforeTheAnswerToAFarewell(Farewell farewell) {
    commands.hold(SEND);
    send("m1");
    send("m2");

    peer.send(farewell.frame());
    assertThat(peer.frames()).isEmpty();
    commands.resume();

    assertThat(peer.frames())
        .hasExactlyElementsOfTypes(
            Disposition.class, Disposition.class, farewell.frame().getClass());
    assertThat(queue.ids()).containsExactly("m1", "m2");
  }

  @ParameterizedTest
  @EnumSource(names = {"END", "CLOSE"})
  void commitLongAfterTheEndOfItsSessionSendsNoFrame(Farewell farewell) {
    commands.hold(SEND);
    send("m1");
    peer.send(farewell.frame());
    threads.pass(Duration.ofSeconds(5));

    commands.resume();

    assertThat(peer.frames()).singleElement().hasSameClassAs(farewell.frame());
    assertThat(queue.ids()).containsExactly("m1");
  }

  @Test
  void creditReturnsWhenHalfOfItIsAnswered() {
    commands.hold(SEND);
    IntStream.range(0, 150).forEach(i -> send("m" + i));

    commands.only(SEND).finish();
    commands.only(SEND).finish();
    assertThat(queue.ids()).hasSize(101);
    assertThat(peer.frames()).hasOnlyElementsOfType(Disposition.class);
    commands.only(SEND).finish();

    assertThat(peer.expect(Flow.class).getLinkCredit().intValue()).isEqualTo(300);
  }

  @Test
  void senderGetsNoCreditWhileItsRateIsUsedUpAndIsDisconnectedWithoutCredit() {
    settings.put("restante.ratelimit.submit.per-minute", "1");
    settings.put("restante.ratelimit.submit.burst", "1");
    threads.pass(Duration.ofSeconds(2));

    IntStream.rangeClosed(0, 300).forEach(i -> send("m" + i));

    assertThat(peer.closeCondition()).isEqualTo("amqp:link:transfer-limit-exceeded");
    assertThat(queue.ids()).hasSize(300);
  }

  @Test
  void refusedMessageLeavesItsLinkOpen() {
    assertThat(peer.rejectionOf(0, nested(5_000)).getDescription()).contains("32 levels");
    assertThat(peer.rejectionOf(0, nested(33)).getCondition().toString())
        .isEqualTo("amqp:invalid-field");
    assertThat(peer.rejectionOf(0, TEXT, new Properties()).getDescription())
        .contains("in their order");
    assertThat(peer.transferAndWait(0, nested(32))).isInstanceOf(Accepted.class);
    assertThat(queue.ids()).hasSize(1);
  }

  @Test
  void abortedMessageIsDroppedAndASettledOneIsStoredWithoutAnAnswer() {
    Transfer part = peer.nextTransfer(0);
    part.setMore(true);
    peer.send(part, id("aborted"));
    part.setAborted(true);
    peer.send(part);
    Transfer settled = peer.nextTransfer(0);
    settled.setSettled(true);
    peer.send(settled, id("settled"), TEXT);

    peer.send(new Close());

    assertThat(peer.next()).isInstanceOf(Close.class);
    assertThat(queue.ids()).containsExactly("settled");
  }

  @Test
  void lostGrantDetachesOnlyItsLink() {
    peer.sendTo(1, services.queue("other").path());

    queue.revokeGrant();

    assertThat(peer.transferAndWait(0, TEXT)).isInstanceOf(Rejected.class);
    assertThat(peer.expect(Detach.class).getError().getCondition().toString())
        .isEqualTo("amqp:unauthorized-access");
    assertThat(peer.transferAndWait(1, TEXT)).isInstanceOf(Accepted.class);
  }

  private void send(String messageId) {
    peer.send(peer.nextTransfer(0), id(messageId), TEXT);
  }

  private void failForThirtySeconds() {
    commands.only(SEND).fail(ErrorCode.UNAVAILABLE);
    threads.pass(Duration.ofSeconds(29));
    commands.only(SEND).fail(ErrorCode.UNAVAILABLE);
    threads.pass(Duration.ofSeconds(1));
    assertThat(peer.frames()).isEmpty();
    commands.only(SEND).fail(ErrorCode.UNAVAILABLE);
  }

  /** Returns the outcomes that have arrived. Fails if there are other frames. */
  private List<DeliveryState> outcomes() {
    return peer.frames().stream().map(body -> ((Disposition) body).getState()).toList();
  }
}
