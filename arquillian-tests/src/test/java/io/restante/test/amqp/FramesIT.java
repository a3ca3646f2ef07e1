package io.restante.test.amqp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatObject;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.UnsignedInteger;
import org.apache.qpid.proton.amqp.UnsignedLong;
import org.apache.qpid.proton.amqp.messaging.Accepted;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.messaging.ApplicationProperties;
import org.apache.qpid.proton.amqp.messaging.Data;
import org.apache.qpid.proton.amqp.messaging.Header;
import org.apache.qpid.proton.amqp.messaging.MessageAnnotations;
import org.apache.qpid.proton.amqp.messaging.Modified;
import org.apache.qpid.proton.amqp.messaging.Properties;
import org.apache.qpid.proton.amqp.messaging.Rejected;
import org.apache.qpid.proton.amqp.messaging.Released;
import org.apache.qpid.proton.amqp.messaging.Source;
import org.apache.qpid.proton.amqp.security.SaslCode;
import org.apache.qpid.proton.amqp.transport.AmqpError;
import org.apache.qpid.proton.amqp.transport.Attach;
import org.apache.qpid.proton.amqp.transport.Close;
import org.apache.qpid.proton.amqp.transport.ConnectionError;
import org.apache.qpid.proton.amqp.transport.DeliveryState;
import org.apache.qpid.proton.amqp.transport.Detach;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;
import org.apache.qpid.proton.amqp.transport.Flow;
import org.apache.qpid.proton.amqp.transport.LinkError;
import org.apache.qpid.proton.amqp.transport.Open;
import org.apache.qpid.proton.amqp.transport.Role;
import org.apache.qpid.proton.amqp.transport.SessionError;
import org.apache.qpid.proton.amqp.transport.Transfer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of AMQP and of the endpoint, frame by frame. */
@Tag("slow")
class FramesIT {
  private static final AmqpValue TEXT = new AmqpValue("text");

  private final TestDomain domain = TestDomain.newDomain();
  private final RestQueue queue = RestQueue.in(domain, Map.of("retryBaseMillis", 60_000));
  private final TestPrincipal user =
      domain.principalWith("queue:enqueue", "queue:consume", "mailbox:submit", "mailbox:receive");
  private RawPeer peer;

  @BeforeEach
  void connect() throws IOException {
    peer = RawPeer.open(user.token());
  }

  @AfterEach
  void disconnect() throws IOException {
    peer.close();
    TestServer.resetClock();
  }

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
  void loginNeedsAValidToken(String mechanism, String response, SaslCode outcome)
      throws IOException {
    try (RawPeer other = new RawPeer()) {
      String sent = response.replace('~', '\0').replace('^', '\1').replace("TOKEN", user.token());
      assertThat(other.logIn(mechanism, sent)).isEqualTo(outcome);
    }
  }

  @Test
  void loginMayBeAsLongAsAJwt() throws IOException {
    try (RawPeer other = new RawPeer()) {
      assertThat(other.logIn("PLAIN", "\0" + "u".repeat(12_000) + "\0" + user.token()))
          .isEqualTo(SaslCode.OK);
    }
  }

  @Test
  void framesAfterARefusedOrSkippedLoginHaveNoEffect() throws IOException {
    byte[] send =
        RawPeer.join(
            RawPeer.frame(0, RawPeer.attach(0, Role.SENDER, queue.path())),
            RawPeer.frame(0, RawPeer.transfer(0, 0), TEXT));
    try (RawPeer refused = new RawPeer();
        RawPeer skipped = new RawPeer()) {
      refused.write(RawPeer.opening("wrong"), send);
      skipped.write(
          RawPeer.HEADER,
          RawPeer.frame(0, RawPeer.open()),
          RawPeer.frame(0, RawPeer.begin()),
          send);

      assertThat(skipped.next()).as("the demand for SASL").isEqualTo("header 3");
      skipped.awaitEnd();
      refused.awaitEnd();
    }
    assertThat(queue.counter("storedMessages")).isZero();
  }

  @Test
  void eachOutcomeHasItsEffect() throws IOException {
    queue.enqueueAll(List.of("accepted", "released", "failed", "rejected", "undeliverable"));
    Modified failed = new Modified();
    failed.setDeliveryFailed(true);
    Rejected rejected = new Rejected();
    rejected.setError(new ErrorCondition(Symbol.valueOf("shop:no-stock"), "No lamps"));
    Modified undeliverable = new Modified();
    undeliverable.setUndeliverableHere(true);
    List<Transfer> transfers = receive(5);

    List<DeliveryState> outcomes =
        List.of(Accepted.getInstance(), Released.getInstance(), failed, rejected, undeliverable);
    for (int i = 0; i < outcomes.size(); i++) {
      assertThat(peer.answer(transfers.get(i), outcomes.get(i))).hasSameClassAs(outcomes.get(i));
    }

    assertThat(
            Stream.of("accepted", "released", "failed", "rejected", "undeliverable")
                .map(this::stateAndReason))
        .containsExactly(
            "ACKED ",
            "READY ",
            "SCHEDULED MODIFIED",
            "DEAD_LETTERED shop:no-stock",
            "DEAD_LETTERED UNDELIVERABLE");
  }

  @Test
  void messageThatExpiresInThePrefetchIsNoDeadLetter() throws IOException {
    queue.enqueue("m1", Map.of("expiresAt", TestServer.now().plusSeconds(20))).expect(201);
    Transfer prefetched = receive(1).get(0);
    Modified undeliverable = new Modified();
    undeliverable.setUndeliverableHere(true);

    TestServer.advanceClock(Duration.ofSeconds(21));
    peer.answer(prefetched, undeliverable);

    assertThat(queue.drain()).isEmpty();
    assertThat(queue.state("m1")).isEqualTo("EXPIRED");
  }

  @Test
  void brokenConnectionCountsOnlyForItsOldestMessage() throws IOException {
    queue.enqueueAll(List.of("m1", "m2"));
    receive(2);

    peer.close();

    await().until(() -> queue.counter("inFlightMessages") == 0);
    assertThat(Stream.of("m1", "m2").map(this::stateAndReason))
        .containsExactly("SCHEDULED CONNECTION_LOST", "READY ");
  }

  @Test
  void linkHoldsAHundredMessagesAndADrainReturnsTheOtherCredit() throws IOException {
    queue.enqueueAll(IntStream.range(0, 100).mapToObj(i -> "m" + i).toList());
    queue.enqueue("last").expect(201);
    receive(100);
    Flow drain = RawPeer.flow(0, 1_000);
    drain.setDrain(true);

    peer.send(drain);

    Flow drained = (Flow) peer.next();
    assertThat(List.of(drained.getDeliveryCount().intValue(), drained.getLinkCredit().intValue()))
        .containsExactly(1_000, 0);
    assertThat(queue.state("last")).isEqualTo("READY");
  }

  @Test
  void flowWithEchoGetsTheStateOfItsLinkOrItsSession() throws IOException {
    queue.enqueue("m1").expect(201);
    receive(1);
    Flow flow = RawPeer.flow(0, 5);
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

  @Test
  void leaseIsRenewedUntilItsLinkHasSettledNothingForHalfAnHour() throws IOException {
    queue.put(Map.of("maxLeaseSeconds", 2)).expect(200);
    queue.enqueue("m1").expect(201);
    Transfer held = receive(1).get(0);
    String first = queue.inspect("m1").text("leaseUntil");

    await().until(() -> !queue.inspect("m1").text("leaseUntil").equals(first));
    assertThat(queue.inspect("m1").json().path("attempts").asInt()).isEqualTo(1);

    // Smaller steps than the idle time would take long, so the peer talks while the time passes.
    await()
        .until(
            () -> {
              peer.send(RawPeer.flow(0, 1));
              TestServer.passTime(Duration.ofSeconds(50));
              return !queue.state("m1").equals("LEASED");
            });
    assertThat(peer.answer(held, Accepted.getInstance())).isInstanceOf(Released.class);
  }

  @Test
  void receiverWithTheTokenMayAcknowledgeOverRest() throws IOException {
    queue.enqueue("m1", Map.of("expiresAt", TestServer.now().plusSeconds(600))).expect(201);
    Attach attach = RawPeer.attach(0, Role.RECEIVER, queue.path());
    attach.setDesiredCapabilities(Symbol.valueOf("restante:token"));
    peer.send(attach);
    peer.send(RawPeer.flow(0, 1));
    Transfer transfer = peer.expect(Transfer.class);
    Map<Symbol, Object> annotations = peer.section(MessageAnnotations.class).getValue();

    assertThat(peer.section(Header.class).getTtl().longValue()).isBetween(500_000L, 600_000L);
    assertThat(annotations)
        .containsEntry(Symbol.valueOf("x-opt-restante-message-id"), "m1")
        .containsKey(Symbol.valueOf("x-opt-restante-fence"));
    String token = (String) annotations.get(Symbol.valueOf("x-opt-restante-token"));
    assertThat(RestQueue.results(queue.as(user).settle("ack", List.of(token), Map.of())))
        .containsExactly("ACKED");
    assertThat(peer.answer(transfer, Accepted.getInstance())).isInstanceOf(Accepted.class);
  }

  @Test
  void refusedMessageLeavesItsLinkOpen() throws IOException {
    queue.put(Map.of("payloadLimitBytes", 50_000)).expect(200);
    peer.sendTo(0, queue.path());

    Map<?, ?> info =
        error(peer.transferAndWait(0, new Data(new Binary(new byte[50_001])))).getInfo();
    assertThat(info.get(Symbol.valueOf("code"))).isEqualTo("VALIDATION_FAILED");
    assertThat(error(peer.transferAndWait(0, RawPeer.nested(5_000))).getDescription())
        .contains("32 levels");
    assertThatObject(error(peer.transferAndWait(0, RawPeer.nested(33))).getCondition())
        .isEqualTo(AmqpError.INVALID_FIELD);
    assertThat(error(peer.transferAndWait(0, TEXT, new Properties())).getDescription())
        .contains("in their order");
    assertThat(peer.transferAndWait(0, RawPeer.nested(32))).isInstanceOf(Accepted.class);
    assertThat(queue.counter("storedMessages")).isEqualTo(1);
  }

  @Test
  void repeatedIdIsStoredOnceButANumberIsNoId() throws IOException {
    peer.sendTo(0, queue.path());
    Header later = new Header();
    later.setTtl(UnsignedInteger.valueOf(60_000));
    ApplicationProperties trace = new ApplicationProperties(Map.of("traceparent", "another"));

    assertThat(
            List.of(
                peer.transferAndWait(0, id("m1"), TEXT),
                peer.transferAndWait(0, later, id("m1"), trace, TEXT),
                peer.transferAndWait(0, id(UnsignedLong.ZERO), TEXT),
                peer.transferAndWait(0, id(UnsignedLong.ZERO), TEXT)))
        .hasOnlyElementsOfType(Accepted.class);

    assertThatObject(
            error(peer.transferAndWait(0, id("m1"), new AmqpValue("other"))).getCondition())
        .isEqualTo(AmqpError.PRECONDITION_FAILED);
    queue
        .as(user)
        .enqueue("m1", Map.of("payload", "text", "contentType", "text/plain"))
        .expect(200);
    assertThat(queue.counter("storedMessages")).isEqualTo(3);
  }

  @Test
  void abortedMessageIsDroppedAndASettledOneIsStoredWithoutAnAnswer() throws IOException {
    peer.sendTo(0, queue.path());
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
    assertThat(queue.drain()).containsExactly("settled");
  }

  @Test
  void senderGetsNoCreditWhileItsRateIsUsedUpAndIsDisconnectedWithoutCredit() throws IOException {
    peer.sendTo(0, queue.path());
    try (LiveSettings settings = TestServer.settings()) {
      settings
          .set("restante.ratelimit.submit.per-minute", "1")
          .set("restante.ratelimit.submit.burst", "1")
          .apply();
      for (int i = 0; i <= 100; i++) {
        peer.send(peer.nextTransfer(0), TEXT);
      }

      assertThatObject(peer.expect(Close.class).getError().getCondition())
          .isEqualTo(LinkError.TRANSFER_LIMIT_EXCEEDED);
    }
    assertThat(queue.counter("storedMessages")).isEqualTo(100);
  }

  @Test
  void deletedQueueDetachesItsLinks() throws IOException {
    peer.sendTo(0, queue.path());
    peer.receiveFrom(1, queue.path(), 1);
    peer.expect(Attach.class);

    queue.delete(true).expect(204);
    TestServer.passTime(Duration.ofSeconds(10));

    assertThat(List.of(peer.expect(Detach.class), peer.expect(Detach.class)))
        .extracting(detach -> detach.getError().getCondition())
        .containsOnly(AmqpError.RESOURCE_DELETED);
  }

  @Test
  void lostGrantDetachesTheLinkAndARevokedTokenClosesTheConnection() throws IOException {
    RestQueue other = RestQueue.in(domain, Map.of());
    peer.sendTo(0, queue.path());
    peer.sendTo(1, other.path());

    domain.replaceGrants(user, domain.grant("queue:enqueue", other.resource()));
    assertThat(peer.transferAndWait(0, TEXT)).isInstanceOf(Rejected.class);
    assertThatObject(peer.expect(Detach.class).getError().getCondition())
        .isEqualTo(AmqpError.UNAUTHORIZED_ACCESS);
    assertThat(peer.transferAndWait(1, TEXT)).isInstanceOf(Accepted.class);

    domain.admin().delete("/principals/" + user.id() + "/tokens/" + user.tokenId()).expect(204);
    TestServer.passTime(Duration.ofSeconds(10));
    assertThatObject(peer.expect(Close.class).getError().getCondition())
        .isEqualTo(AmqpError.UNAUTHORIZED_ACCESS);
  }

  @Test
  void mailboxTakesBytesAndItsReceiverAcknowledgesOrDiscards() throws IOException {
    RestMailbox mailbox = domain.mailbox();
    peer.sendTo(0, mailbox.path());
    assertThat(error(peer.transferAndWait(0, TEXT)).getDescription()).contains("must be bytes");
    for (String id : List.of("accepted", "rejected", "released")) {
      assertThat(peer.transferAndWait(0, id(id), new Data(new Binary(id.getBytes(UTF_8)))))
          .isInstanceOf(Accepted.class);
    }

    peer.receiveFrom(1, mailbox.path(), 10);
    List<Transfer> transfers =
        List.of(
            peer.expect(Transfer.class), peer.expect(Transfer.class), peer.expect(Transfer.class));
    assertThat(peer.section(Data.class).getValue()).hasToString("released");
    assertThat(peer.section(Properties.class).getUserId()).hasToString(user.id());
    peer.answer(transfers.get(0), Accepted.getInstance());
    peer.answer(transfers.get(1), new Rejected());
    peer.answer(transfers.get(2), Released.getInstance());

    assertThat(mailbox.acknowledge(user.id(), "accepted", "rejected", "released"))
        .containsExactly("ALREADY_COMMITTED", "ALREADY_DISCARDED", "COMMITTED");
    mailbox.submit("later").expect(201);
    peer.expect(Transfer.class);
    assertThat(peer.section(Properties.class).getMessageId()).isEqualTo("later");
  }

  @Test
  void temporaryQueueIsOnlyForItsConnectionAndATimerDeletesAnAbandonedOne() throws IOException {
    try (RawPeer owner = RawPeer.open(TestServer.adminToken());
        RawPeer other = RawPeer.open(TestServer.adminToken())) {
      Attach dynamic = RawPeer.attach(0, Role.RECEIVER, null);
      ((Source) dynamic.getSource()).setDynamic(true);
      owner.send(dynamic);
      String name = owner.expect(Attach.class).getSource().getAddress();

      other.receiveFrom(0, name, 1);
      peer.send(dynamic);
      assertThat(other.expect(Detach.class).getError().getDescription())
          .contains("Only the connection");
      assertThatObject(peer.expect(Detach.class).getError().getCondition())
          .as("without a grant")
          .isEqualTo(AmqpError.NOT_FOUND);

      TestServer.advanceClock(Duration.ofMinutes(11));
      await().until(() -> domain.admin().get("/domains/main/queues/" + name).status() == 404);
    }
  }

  @Test
  void serverSendsHeartbeatsAndClosesASilentConnection() throws IOException {
    Open open = RawPeer.open();
    open.setIdleTimeOut(UnsignedInteger.valueOf(200));
    try (RawPeer silent = new RawPeer()) {
      silent.logIn("PLAIN", "\0test\0" + user.token());
      silent.write(RawPeer.HEADER, RawPeer.frame(0, open));
      assertThat(silent.expect(Open.class).getIdleTimeOut().intValue()).isEqualTo(30_000);
      assertThat(List.of(silent.next(), silent.next())).containsOnly("heartbeat");

      TestServer.passTime(Duration.ofSeconds(61));

      assertThatObject(silent.expect(Close.class).getError().getCondition())
          .isEqualTo(AmqpError.RESOURCE_LIMIT_EXCEEDED);
    }
  }

  @Test
  void framesThatBreakTheProtocolCloseTheConnectionWithTheirError() throws IOException {
    byte[] attach = RawPeer.frame(0, RawPeer.attach(0, Role.SENDER, queue.path()));
    Flow acquiring = RawPeer.flow(0, 1);
    acquiring.setProperties(Map.of(Symbol.valueOf("txn-id"), new Binary(new byte[1])));

    assertThatObject(closedBy(RawPeer.frame(0, RawPeer.open()))).isEqualTo(AmqpError.ILLEGAL_STATE);
    assertThatObject(closedBy(RawPeer.frame(256, RawPeer.begin())))
        .isEqualTo(ConnectionError.FRAMING_ERROR);
    assertThatObject(closedBy(RawPeer.frame(1, RawPeer.flow(0, 1))))
        .isEqualTo(AmqpError.ILLEGAL_STATE);
    assertThatObject(closedBy(attach, attach)).isEqualTo(SessionError.HANDLE_IN_USE);
    assertThatObject(closedBy(RawPeer.frame(0, RawPeer.transfer(7, 0), TEXT)))
        .isEqualTo(SessionError.UNATTACHED_HANDLE);
    assertThatObject(closedBy(attach, RawPeer.frame(0, acquiring)))
        .isEqualTo(AmqpError.NOT_IMPLEMENTED);
    assertThatObject(closedBy(attach, RawPeer.frame(0, RawPeer.transfer(0, 0), new byte[66_000])))
        .isEqualTo(ConnectionError.FRAMING_ERROR);
  }

  private Symbol closedBy(byte[]... frames) throws IOException {
    try (RawPeer other = RawPeer.open(user.token())) {
      other.write(frames);
      return other.expect(Close.class).getError().getCondition();
    }
  }

  private List<Transfer> receive(int messages) throws IOException {
    peer.receiveFrom(0, queue.path(), messages);
    List<Transfer> transfers = new ArrayList<>();
    while (transfers.size() < messages) {
      transfers.add(peer.expect(Transfer.class));
    }
    return transfers;
  }

  private String stateAndReason(String messageId) {
    JsonNode message = queue.inspect(messageId).expect(200).json();
    return message.path("state").asText() + " " + message.path("reason").asText();
  }

  private static Properties id(Object id) {
    Properties properties = new Properties();
    properties.setMessageId(id);
    return properties;
  }

  private static ErrorCondition error(DeliveryState outcome) {
    assertThat(outcome).isInstanceOf(Rejected.class);
    return ((Rejected) outcome).getError();
  }
}
