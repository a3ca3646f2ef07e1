package io.restante.amqp.connection;

import static io.restante.amqp.peer.Frames.attach;
import static io.restante.amqp.peer.Frames.begin;
import static io.restante.amqp.peer.Frames.frame;
import static io.restante.amqp.peer.Frames.header;
import static io.restante.amqp.peer.Frames.opening;
import static io.restante.amqp.peer.Frames.transfer;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.amqp.peer.Frames;
import io.restante.protocol.resource.Commands;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.qpid.proton.amqp.security.SaslCode;
import org.apache.qpid.proton.amqp.transport.Role;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The login of a connection, its time limit, and the later checks of its token. */
class SaslLoginTest extends NodeCase {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "PLAIN | ~anyone~TOKEN | OK",
        "XOAUTH2 | user=anyone^auth=Bearer TOKEN^^ | OK",
        "OAUTHBEARER | n,,^auth=bearer TOKEN^^ | OK",
        "PLAIN | ~anyone~wrong | AUTH",
        "PLAIN | TOKEN | AUTH",
        "ANONYMOUS | anyone | AUTH",
        "EXTERNAL | ^auth=Bearer TOKEN^ | AUTH"
      })
  void loginNeedsAValidToken(String mechanism, String response, SaslCode outcome) {
    String sent = response.replace('~', '\0').replace('^', '\1').replace("TOKEN", TOKEN);

    assertThat(connect().logIn(mechanism, sent)).isEqualTo(outcome);
  }

  @Test
  void loginMayBeAsLongAsAJwt() {
    assertThat(connect().logIn("PLAIN", "\0" + "u".repeat(12_000) + "\0" + TOKEN))
        .isEqualTo(SaslCode.OK);
  }

  @Test
  void onlyAValidTokenInTheHeaderAllowsAnAnonymousLogin() {
    assertThat(connect(Optional.of(TOKEN)).logIn("ANONYMOUS", "")).isEqualTo(SaslCode.OK);
    assertThat(connect(Optional.of("wrong")).logIn("ANONYMOUS", "")).isEqualTo(SaslCode.AUTH);
  }

  @Test
  void framesAfterARefusedOrSkippedLoginHaveNoEffect() {
    byte[] attach = frame(0, attach(0, Role.SENDER, queue.path()));
    MemoryPeer refused = connect();
    MemoryPeer skipped = connect();

    refused.write(opening("wrong"), attach);
    skipped.write(header(), frame(0, Frames.open()), frame(0, begin()), attach);
    assertThat(meter("links")).isZero();
    // In the same step as the begin, the session window alone would stop a transfer.
    List.of(refused, skipped).forEach(peer -> peer.send(transfer(0, 0), TEXT));

    assertThat(skipped.next()).as("the demand for SASL").isEqualTo("header 3");
    assertThat(List.of(refused, skipped)).allMatch(MemoryPeer::hasEnded);
    assertThat(queue.ids()).isEmpty();
  }

  @Test
  void connectionMustBeOpenAfterTenSeconds() {
    MemoryPeer silent = connect();
    MemoryPeer loggedIn = connect();
    MemoryPeer justInTime = connect();
    threads.pass(Duration.ofMillis(9_999));
    loggedIn.logIn("PLAIN", "\0test\0" + TOKEN);
    loggedIn.write(header());
    justInTime.start(TOKEN);
    assertThat(List.of(silent, loggedIn)).noneMatch(MemoryPeer::hasEnded);

    threads.pass(Duration.ofMillis(1));

    assertThat(List.of(silent, loggedIn)).allMatch(MemoryPeer::hasEnded);
    assertThat(silent.frames()).isEmpty();
    assertThat(loggedIn.closeCondition()).isEqualTo("amqp:resource-limit-exceeded");
    assertThat(justInTime.hasEnded()).isFalse();
  }

  @Test
  void withoutADatabaseALoginFailsForNowAndOpenConnectionsStay() {
    MemoryPeer earlier = open();

    loginsFail = true;
    earlier.stayFor(Duration.ofMinutes(1));

    assertThat(connect().logIn("PLAIN", "\0test\0" + TOKEN)).isEqualTo(SaslCode.SYS_TEMP);
    assertThat(connect(Optional.of(TOKEN)).logIn("ANONYMOUS", "")).isEqualTo(SaslCode.SYS_TEMP);
    assertThat(earlier.hasEnded()).isFalse();
  }

  @Test
  void revokedTokenClosesAnIdleConnectionAndReleasesItsMessages() {
    queue.add(1);
    MemoryPeer peer = open();
    peer.receiveFrom(0, queue.path(), 1);

    tokens.remove(TOKEN);
    threads.pass(Duration.ofSeconds(10));

    assertThat(peer.closeCondition()).isEqualTo("amqp:unauthorized-access");
    assertThat(queue.states()).containsExactly("READY");
  }

  @Test
  void pageOfAStalledReceiveIsReleasedIfItsTokenWasRevoked() {
    MemoryPeer peer = stallAfterLease();

    tokens.remove(TOKEN);
    commands.resume();

    assertThat(peer.messageIds()).isEmpty();
    assertThat(peer.hasEnded()).isTrue();
    assertThat(queue.states()).containsExactly("READY");
  }

  @Test
  void pageOfAStalledReceiveIsNotTransferredIfItsGrantHasEnded() {
    MemoryPeer peer = stallAfterLease();

    queue.revokeGrant();
    commands.resume();

    assertThat(peer.messageIds()).isEmpty();
    assertThat(peer.hasEnded()).isFalse();
  }

  @Test
  void pageIsDeliveredLaterIfItsTokenCannotBeChecked() {
    MemoryPeer peer = stallAfterLease();

    loginsFail = true;
    commands.resume();
    assertThat(peer.messageIds()).isEmpty();

    loginsFail = false;
    peer.stayFor(Duration.ofSeconds(3));
    assertThat(peer.messageIds()).containsExactly("m1");
  }

  private MemoryPeer stallAfterLease() {
    queue.add(1);
    MemoryPeer peer = open();
    commands.hold(Commands.Kind.RECEIVE);
    peer.receiveFrom(0, queue.path(), 1);
    commands.only(Commands.Kind.RECEIVE).commit();
    return peer;
  }

  @Test
  void receiveThatWaitsGetsNoMessageAfterItsTokenIsRevoked() {
    MemoryPeer peer = open();
    peer.receiveFrom(0, queue.path(), 1);

    tokens.remove(TOKEN);
    queue.add(1);

    assertThat(peer.closeCondition()).isEqualTo("amqp:unauthorized-access");
    assertThat(queue.deliveries("m1")).isZero();
  }
}
