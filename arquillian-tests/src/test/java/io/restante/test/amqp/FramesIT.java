package io.restante.test.amqp;

import static io.restante.amqp.peer.Frames.id;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatObject;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.amqp.peer.Frames;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.ReportedJobs;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
import org.apache.qpid.proton.amqp.transport.DeliveryState;
import org.apache.qpid.proton.amqp.transport.Detach;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;
import org.apache.qpid.proton.amqp.transport.Flow;
import org.apache.qpid.proton.amqp.transport.Role;
import org.apache.qpid.proton.amqp.transport.Transfer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The endpoint with a real socket and the real services, frame by frame. The module protocols has
 * the rules that need neither as unit tests.
 */
@Tag("slow")
class FramesIT {
  private static final AmqpValue TEXT = new AmqpValue("text");

  private final TestDomain domain = TestDomain.newDomain();
  private final RestQueue queue = RestQueue.in(domain, Map.of("retryBaseMillis", 60_000));
  private final TestPrincipal user =
      domain.principalWith("queue:enqueue", "queue:consume", "mailbox:submit", "mailbox:receive");
  private SocketPeer peer;

  @BeforeEach
  void connect() throws IOException {
    peer = SocketPeer.open(user.token());
  }

  @AfterEach
  void disconnect() {
    peer.close();
    TestServer.resetClock();
  }

  @Test
  void loginNeedsAValidToken() throws IOException {
    try (SocketPeer valid = new SocketPeer();
        SocketPeer wrong = new SocketPeer()) {
      assertThat(valid.logIn("PLAIN", "\0anyone\0" + user.token())).isEqualTo(SaslCode.OK);
      assertThat(wrong.logIn("PLAIN", "\0anyone\0wrong")).isEqualTo(SaslCode.AUTH);
      wrong.awaitEnd();
    }
  }

  @Test
  void eachOutcomeHasItsEffect() {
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
  void messageThatExpiresInThePrefetchIsNoDeadLetter() {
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
  void brokenConnectionCountsOnlyForItsOldestMessage() {
    queue.enqueueAll(List.of("m1", "m2"));
    receive(2);

    peer.close();

    await().until(() -> queue.counter("inFlightMessages") == 0);
    assertThat(Stream.of("m1", "m2").map(this::stateAndReason))
        .containsExactly("SCHEDULED CONNECTION_LOST", "READY ");
  }

  @Test
  void flowWithEchoGetsTheStateOfItsLinkOrItsSession() {
    queue.enqueue("m1").expect(201);
    receive(1);
    Flow flow = Frames.flow(0, 5);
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
  void leaseIsRenewedAndAnOutcomeAfterItsEndIsAnsweredWithReleased() {
    queue.put(Map.of("maxLeaseSeconds", 2)).expect(200);
    queue.enqueue("m1").expect(201);
    Transfer held = receive(1).get(0);
    String first = queue.inspect("m1").text("leaseUntil");

    await().until(() -> !queue.inspect("m1").text("leaseUntil").equals(first));
    assertThat(queue.inspect("m1").json().path("attempts").asInt()).isEqualTo(1);

    TestServer.advanceClock(Duration.ofSeconds(10));
    await().until(() -> !queue.state("m1").equals("LEASED"));
    assertThat(peer.answer(held, Accepted.getInstance())).isInstanceOf(Released.class);
  }

  @Test
  void receiverWithTheTokenMayAcknowledgeOverRest() {
    queue.enqueue("m1", Map.of("expiresAt", TestServer.now().plusSeconds(600))).expect(201);
    Attach attach = Frames.attach(0, Role.RECEIVER, queue.path());
    attach.setDesiredCapabilities(Symbol.valueOf("restante:token"));
    peer.send(attach);
    peer.send(Frames.flow(0, 1));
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
  void refusedMessageLeavesItsLinkOpen() {
    queue.put(Map.of("payloadLimitBytes", 50_000)).expect(200);
    peer.sendTo(0, queue.path());

    Map<?, ?> info = peer.rejectionOf(0, new Data(new Binary(new byte[50_001]))).getInfo();
    assertThat(info.get(Symbol.valueOf("code"))).isEqualTo("VALIDATION_FAILED");
    assertThat(peer.transferAndWait(0, Frames.nested(32))).isInstanceOf(Accepted.class);
    assertThat(queue.counter("storedMessages")).isEqualTo(1);
  }

  @Test
  void repeatedIdIsStoredOnceButANumberIsNoId() {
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

    assertThatObject(peer.rejectionOf(0, id("m1"), new AmqpValue("other")).getCondition())
        .isEqualTo(AmqpError.PRECONDITION_FAILED);
    queue
        .as(user)
        .enqueue("m1", Map.of("payload", "text", "contentType", "text/plain"))
        .expect(200);
    assertThat(queue.counter("storedMessages")).isEqualTo(3);
  }

  @Test
  void deletedQueueDetachesItsLinks() {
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
  void lostGrantDetachesTheLinkAndARevokedTokenClosesTheConnection() {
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
  void envelopeReplacesIsReportedAndHasTheMark() {
    ReportedJobs jobs = ReportedJobs.in(domain);
    ApplicationProperties fields =
        new ApplicationProperties(
            Map.of("restanteReplaceKey", "job", "restanteReportTo", jobs.reports().name()));
    peer.sendTo(0, jobs.mailbox().path());
    for (String id : List.of("old", "new")) {
      assertThat(peer.transferAndWait(0, id(id), fields, TEXT)).isInstanceOf(Accepted.class);
    }

    peer.receiveFrom(1, jobs.mailbox().path(), 10);
    peer.expect(Transfer.class);

    assertThat(peer.section(Data.class).getValue()).hasToString("text");
    assertThat(peer.section(MessageAnnotations.class).getValue())
        .containsEntry(Symbol.valueOf("x-opt-restante-outcome-visible"), true);
    jobs.requireReplacement("old", "new");
  }

  @Test
  void mailboxTakesBytesAndItsReceiverAcknowledgesOrDiscards() {
    RestMailbox mailbox = domain.mailbox();
    peer.sendTo(0, mailbox.path());
    assertThat(peer.rejectionOf(0, new AmqpValue(1)).getDescription()).contains("must be bytes");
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
    try (SocketPeer owner = SocketPeer.open(TestServer.adminToken());
        SocketPeer other = SocketPeer.open(TestServer.adminToken())) {
      Attach dynamic = Frames.attach(0, Role.RECEIVER, null);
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

  /** The decoder must refuse the frame before the stack of the server's thread overflows. */
  @Test
  void frameThatBreaksTheProtocolClosesTheConnectionWithItsError() throws IOException {
    peer.write(Frames.deepFrame());

    assertThatObject(peer.expect(Close.class).getError().getCondition())
        .isEqualTo(AmqpError.DECODE_ERROR);
    peer.awaitEnd();
  }

  private List<Transfer> receive(int messages) {
    peer.receiveFrom(0, queue.path(), messages);
    return peer.expectTransfers(messages);
  }

  private String stateAndReason(String messageId) {
    JsonNode message = queue.inspect(messageId).expect(200).json();
    return message.path("state").asText() + " " + message.path("reason").asText();
  }
}
