package application;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.access.Caller;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.inbox.DeadLetterQuery;
import io.restante.inbox.Inbox;
import io.restante.inbox.InboxDeadLetters;
import io.restante.inbox.InboxMessage;
import io.restante.inbox.InboxOutcome;
import io.restante.inbox.InboxPurge;
import io.restante.inbox.InboxPurgeReport;
import io.restante.inbox.InboxPurgeRequest;
import io.restante.inbox.InboxScope;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.MailboxSettings;
import io.restante.mailbox.Mailboxes;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.PullQuery;
import io.restante.mailbox.Submission;
import io.restante.queue.Delivery;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.MessageState;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueuePolicy;
import io.restante.queue.QueueState;
import io.restante.queue.Queues;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Runs the step that the path names, and prints its results. It uses only the API of format 1. */
@WebServlet("/*")
public class Steps extends HttpServlet {
  private static final String BEANS = "java:global/restante/restante-ejb/";

  @EJB(lookup = BEANS + "MailboxesBean!io.restante.mailbox.Mailboxes")
  private Mailboxes mailboxes;

  @EJB(lookup = BEANS + "QueuesBean!io.restante.queue.Queues")
  private Queues queues;

  @EJB(lookup = Inbox.JNDI_NAME)
  private Inbox inbox;

  @EJB(lookup = InboxDeadLetters.JNDI_NAME)
  private InboxDeadLetters deadLetters;

  @EJB(lookup = InboxPurge.JNDI_NAME)
  private InboxPurge purge;

  @Resource private UserTransaction transaction;

  @Resource(lookup = "java:/ConnectionFactory")
  private ConnectionFactory factory;

  @Resource(lookup = Consumer.QUEUE)
  private Queue orders;

  @Override
  protected void doPost(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    String domain = request.getParameter("domain");
    String name = request.getParameter("name");
    String caller = request.getParameter("caller");
    PrintWriter out = response.getWriter();
    switch (request.getPathInfo()) {
      case "/mailbox" -> mailbox(new Caller(caller), new MailboxAddress(domain, name), out);
      case "/queue" -> queue(new Caller(caller), new QueueAddress(domain, name), out);
      case "/inbox" -> inbox(new InboxScope(domain, "orders"), out);
      case "/order" -> order(domain);
      case "/handled" -> Consumer.HANDLED.forEach(text -> out.println("handled: " + text));
      case "/values" -> values(out);
      default -> response.sendError(404);
    }
  }

  private void mailbox(Caller me, MailboxAddress mailbox, PrintWriter out) {
    out.println("submit: " + mailboxes.submit(me, envelope(mailbox, "a", "a")).messageId());
    out.println("duplicate: " + mailboxes.submit(me, envelope(mailbox, "a", "a")).duplicate());
    out.println("other body: " + refusal(() -> mailboxes.submit(me, envelope(mailbox, "a", "x"))));
    List.of("b", "c", "d").forEach(id -> mailboxes.submit(me, envelope(mailbox, id, id)));
    out.println("count: " + mailboxes.count(me, mailbox, null));
    List<PendingEnvelope> page = mailboxes.pull(me, new PullQuery(mailbox, 0, 2, null)).envelopes();
    out.println("pull: " + new String(page.get(0).body(), UTF_8));
    out.println(
        "acknowledge: " + mailboxes.acknowledge(me, mailbox, List.of(page.get(0).identity())));
    out.println(
        "discard: "
            + mailboxes.discard(me, mailbox, page.get(1).identity(), DiscardReason.OTHER).status());
    out.println("drain: " + mailboxes.drain(me, mailbox, 1).get(0).messageId());
  }

  private void queue(Caller me, QueueAddress queue, PrintWriter out) {
    out.println("enqueue: " + queues.enqueue(me, message(queue, "[1]")).state());
    out.println("other payload: " + refusal(() -> queues.enqueue(me, message(queue, "[2]"))));
    ReceiveRequest one = new ReceiveRequest(null, 1, 1 << 20, Duration.ofSeconds(60));
    Delivery given = queues.receive(me, queue, one).get(0);
    out.println("receive: " + given.payload() + " " + given.headers() + " " + given.attempt());
    DeliverySettlement renewal = new DeliverySettlement(given.token(), one.lease(), null);
    out.println("renew: " + queues.settle(me, queue, Settlement.RENEW, renewal));
    DeliverySettlement ack = new DeliverySettlement(given.token(), null, null);
    out.println("ack: " + queues.settle(me, queue, Settlement.ACK, ack));
    out.println("second ack: " + refusal(() -> queues.settle(me, queue, Settlement.ACK, ack)));
  }

  private void inbox(InboxScope scope, PrintWriter out) {
    InboxMessage a = InboxMessage.of("a", "placed");
    out.println("process: " + process(scope, a));
    out.println("again: " + process(scope, a));
    InboxMessage b = InboxMessage.of("b", "placed");
    out.println("fail: " + inbox.fail(scope, b, new IllegalStateException(), 1));
    InboxMessage dead = deadLetters.page(DeadLetterQuery.of(scope)).records().get(0).message();
    out.println("dead: " + dead.id().value());
    Duration now = Duration.ZERO;
    out.println("purge: " + text(purge.purge(new InboxPurgeRequest(scope, now, now, now, 10))));
    out.println("find: " + inbox.find(scope, a.id()).isPresent());
  }

  private InboxOutcome<String> process(InboxScope scope, InboxMessage message) {
    try {
      transaction.begin();
      InboxOutcome<String> outcome = inbox.process(scope, message, attempt -> "attempt " + attempt);
      transaction.commit();
      return outcome;
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  private void order(String prefix) {
    try (JMSContext context = factory.createContext()) {
      for (String text : List.of("repeated", "repeated", "last")) {
        context.createProducer().setProperty("orderId", prefix + text).send(orders, text);
      }
    }
  }

  private static void values(PrintWriter out) {
    ErrorCode code = ErrorCode.CALLBACK_REFUSED;
    out.println("code: " + code + " " + code.status());
    out.println("sealed: " + MailboxSettings.defaults().sealed());
    QueuePolicy policy = QueuePolicy.DEFAULT;
    out.println("drifted: " + new QueueState(null, policy, false, true, null, null).drifted());
    out.println("delay: " + policy.delay(3));
    out.println("drawDelay: " + policy.drawDelay(2, new Random()));
    EnqueueReceipt receipt = new EnqueueReceipt("a", MessageState.READY, Instant.EPOCH);
    out.println("receipt: " + receipt.messageId() + " " + receipt.state());
    out.println("report: " + text(new InboxPurgeReport(1, 2, 3)));
  }

  private static Submission envelope(MailboxAddress mailbox, String id, String body) {
    return Submission.of(mailbox, id, body.getBytes(UTF_8));
  }

  private static OutgoingMessage message(QueueAddress queue, String payload) {
    return new OutgoingMessage(queue, "a", payload, Map.of("region", "eu"), null, null, null);
  }

  private static String text(InboxPurgeReport report) {
    return report.completed() + " " + report.incomplete() + " " + report.dead();
  }

  private static ErrorCode refusal(Runnable call) {
    try {
      call.run();
      return null;
    } catch (RestanteException refused) {
      return refused.code();
    }
  }
}
