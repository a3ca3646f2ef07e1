package io.restante.test.request;

import io.restante.access.Caller;
import io.restante.error.RestanteException;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Mailboxes;
import io.restante.mailbox.PullQuery;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.Queues;
import io.restante.queue.ReceiveRequest;
import io.restante.record.CollectionAddress;
import io.restante.record.RecordAddress;
import io.restante.record.Records;
import io.restante.record.WriteOptions;
import io.restante.topic.EventQuery;
import io.restante.topic.GroupAddress;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;
import io.restante.topic.Topics;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Calls session beans in one transaction, and answers their results or an error code. */
@WebServlet("/*")
public class BeanCallServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;

  @EJB(lookup = "java:global/restante/restante-ejb/MailboxesBean!io.restante.mailbox.Mailboxes")
  private transient Mailboxes mailboxes;

  @EJB(lookup = "java:global/restante/restante-ejb/RecordsBean!io.restante.record.Records")
  private transient Records records;

  @EJB(lookup = "java:global/restante/restante-ejb/TopicsBean!io.restante.topic.Topics")
  private transient Topics topics;

  @EJB(lookup = "java:global/restante/restante-ejb/QueuesBean!io.restante.queue.Queues")
  private transient Queues queues;

  @Resource(lookup = "java:/restante/ConnectionFactory")
  private transient ConnectionFactory factory;

  @Resource private transient UserTransaction transaction;

  /** Sends a message by JMS, without a transaction. */
  @Override
  protected void doPut(HttpServletRequest request, HttpServletResponse response) {
    try (JMSContext jms = factory.createContext()) {
      jms.createProducer().send(jms.createQueue(request.getParameter("name")), "text");
    }
  }

  @Override
  protected void doPost(HttpServletRequest request, HttpServletResponse response)
      throws ServletException {
    try {
      response.getWriter().print(callAll(request));
    } catch (Exception e) {
      throw new ServletException(e);
    }
  }

  private String callAll(HttpServletRequest request) throws Exception {
    List<String> results = new ArrayList<>();
    transaction.begin();
    try {
      for (String method : request.getParameterValues("method")) {
        results.add(String.valueOf(call(request, method)));
      }
    } catch (RestanteException refusal) {
      transaction.rollback();
      return refusal.code().name();
    }
    transaction.commit();
    return String.join(" ", results);
  }

  private Object call(HttpServletRequest request, String method) {
    Caller caller = new Caller(request.getParameter("caller"));
    String domain = request.getParameter("domain");
    String name = request.getParameter("name");
    String id = UUID.randomUUID().toString();
    MailboxAddress mailbox = new MailboxAddress(domain, name);
    QueueAddress queue = new QueueAddress(domain, name);
    TopicAddress topic = new TopicAddress(domain, name);
    RecordAddress record = new CollectionAddress(domain, name).record("k");
    List<OutgoingEvent> events = List.of(OutgoingEvent.of(topic, id, "type", "key", "1"));
    ReceiveRequest one = ReceiveRequest.of(1);
    return switch (method) {
      case "submit" ->
          mailboxes.submit(caller, Submission.of(mailbox, id, new byte[1])).duplicate();
      case "pull" -> mailboxes.pull(caller, new PullQuery(mailbox, 0, 5, null)).envelopes().size();
      case "count" -> mailboxes.count(caller, mailbox, null);
      case "drain" -> mailboxes.drain(caller, mailbox, 5).size();
      case "enqueue" -> queues.enqueue(caller, OutgoingMessage.of(queue, id, "1")).duplicate();
      case "enqueueAtCommit" -> queues.enqueueAtCommit(caller, queue, "2") != null;
      case "receive" -> queues.receive(caller, queue, one).get(0).token();
      case "select" -> queues.receive(caller, queue, one.withSelector("a IS NULL")).get(0).token();
      case "publish" -> topics.publish(caller, events).size();
      case "publishAtCommit" -> {
        topics.publishAtCommit(caller, events);
        yield true;
      }
      case "read" ->
          topics
              .read(caller, topic, new EventQuery(null, null, null, null, 5, null))
              .events()
              .size();
      case "receiveOfGroup" ->
          topics
              .receive(caller, new GroupAddress(topic, request.getParameter("group")), one)
              .get(0)
              .token();
      case "put" -> records.put(caller, record, "7", WriteOptions.NONE) > 0;
      case "get" -> records.get(caller, record).isPresent();
      default -> throw new IllegalArgumentException(method);
    };
  }
}
