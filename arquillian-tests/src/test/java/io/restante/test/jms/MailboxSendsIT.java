package io.restante.test.jms;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.RestClient;
import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** An application on the server sends to mailboxes, and receives what a mailbox forwards. */
@Tag("slow")
@ExtendWith(ArquillianExtension.class)
class MailboxSendsIT {
  private static final String MAIN = "/domains/main";
  private static final String REPORT_TO = "restanteReportTo";
  private static final long WAIT = 20_000;

  @Resource(lookup = "java:/restante/ConnectionFactory")
  private ConnectionFactory factory;

  @Resource private UserTransaction transaction;

  @Deployment
  static WebArchive deployment() {
    return Inside.archive(MailboxSendsIT.class);
  }

  @AfterEach
  void endTransaction() throws SystemException {
    if (transaction != null && transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
      transaction.rollback();
    }
  }

  @Test
  void failedCommitNamesTheSendButNotItsMailbox() throws Exception {
    String free = mailbox(Map.of());
    String full = mailbox(Map.of("maxPendingCount", 1));
    Message refused;
    try (JMSContext jms = administrator()) {
      jms.createProducer().send(jms.createQueue(full), "fills");
      transaction.begin();
      refused = jms.createTextMessage("refused");
      jms.createProducer()
          .send(jms.createQueue(free), "first")
          .send(jms.createQueue(TestDomain.unique("jms")), "second")
          .send(jms.createQueue(full), refused)
          .send(jms.createQueue(free), "last");
    }

    Throwable failure = catchThrowable(transaction::commit);

    assertThat(failure).isInstanceOf(RollbackException.class);
    StringWriter trace = new StringWriter();
    failure.printStackTrace(new PrintWriter(trace));
    assertThat(trace.toString())
        .contains("send 3 of the transaction", refused.getJMSMessageID())
        .doesNotContain(nameOf(full));
    assertThat(pending(free)).isZero();
  }

  @Test
  void sendThrowsIfTheSettingsOfItsMailboxRefuseIt() throws Exception {
    String small = mailbox(Map.of("maxEnvelopeBytes", 2_000));
    String shared = mailbox(Map.of("maxPendingBytesPerSender", 2_000));
    String forwarded = forwardedTo(queue(Map.of("payloadLimitBytes", 2_000)));
    String reports = queue(Map.of());
    transaction.begin();
    try (JMSContext jms = administrator()) {
      for (String mailbox : List.of(small, shared, forwarded)) {
        assertRefused(
            "ENVELOPE_TOO_LARGE",
            () -> jms.createProducer().send(jms.createQueue(mailbox), "x".repeat(2_001)));
      }
      Queue target = jms.createQueue(small);
      assertRefused(
          "UNSUPPORTED_CAPABILITY",
          () -> jms.createProducer().setProperty(REPORT_TO, reports).send(target, "x"));
      assertRefused(
          "UNSUPPORTED_CAPABILITY",
          () -> jms.createProducer().setProperty("restanteReplaceKey", "k").send(target, "x"));
      assertRefused(
          "VALIDATION_FAILED",
          () -> jms.createProducer().setTimeToLive(600_000).send(jms.createQueue(forwarded), "x"));
      jms.createProducer().send(target, "x".repeat(2_000));
    }
    transaction.commit();

    assertThat(pending(small)).isOne();
  }

  @Test
  void receivedReportToHasNoEffectUnlessItIsSetAgain() throws JMSException {
    String mailbox = mailbox(Map.of("acknowledgements", "OUTCOME"));
    try (JMSContext jms = administrator()) {
      Queue jobs = jms.createQueue(queue(Map.of()));
      jms.createProducer().setProperty(REPORT_TO, "no-such-queue").send(jobs, "job");
      Message received = jms.createConsumer(jobs).receive(WAIT);

      jms.createProducer().send(jms.createQueue(mailbox), received);
      received.clearProperties();
      received.setStringProperty(REPORT_TO, "no-such-queue");

      assertThatThrownBy(() -> jms.createProducer().send(jms.createQueue(mailbox), received))
          .hasMessageContaining("reportTo must be a queue");
    }
    assertThat(pending(mailbox)).isOne();
  }

  @Test
  void forwardedTextIsATextMessage() throws JMSException {
    String queue = queue(Map.of());
    String body = Base64.getEncoder().encodeToString("Grüße".getBytes(UTF_8));
    Inside.admin()
        .post(
            MAIN + forwardedTo(queue) + "/envelopes",
            Map.of("messageId", "m", "contentType", "text/plain; charset=utf-8", "body", body))
        .expect(201);

    try (JMSContext jms = factory.createContext()) {
      Message message = jms.createConsumer(jms.createQueue(queue)).receive(WAIT);
      assertThat(message.getBody(String.class)).isEqualTo("Grüße");
    }
  }

  private static void assertRefused(String code, Runnable send) {
    assertThatThrownBy(send::run)
        .isInstanceOfSatisfying(
            JMSRuntimeException.class,
            refusal -> assertThat(refusal.getErrorCode()).isEqualTo(code));
  }

  private JMSContext administrator() {
    return factory.createContext(Inside.admin().get("/whoami").text("name"), "");
  }

  /** Returns the address of a new mailbox. */
  private static String mailbox(Map<String, ?> settings) {
    String address = "/mailboxes/" + TestDomain.unique("driver");
    Inside.admin().put(MAIN + address, settings).expect(201);
    return address;
  }

  private static String queue(Map<String, ?> settings) {
    String name = TestDomain.unique("jms");
    Inside.admin().put(MAIN + "/queues/" + name, settings).expect(201);
    return name;
  }

  private static String forwardedTo(String queue) {
    RestClient admin = Inside.admin();
    String address = mailbox(Map.of("retention", "UNTIL_FINALIZED"));
    admin.put(MAIN + address + "/forward", Map.of("queue", queue)).expect(201);
    return address;
  }

  private static String nameOf(String address) {
    return address.substring(address.lastIndexOf('/') + 1);
  }

  private static int pending(String mailbox) {
    return Inside.admin().get(MAIN + mailbox).expect(200).json().required("pendingCount").asInt();
  }
}
