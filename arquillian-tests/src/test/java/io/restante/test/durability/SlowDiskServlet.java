package io.restante.test.durability;

import io.restante.access.Caller;
import io.restante.error.RestanteException;
import io.restante.inbox.Inbox;
import io.restante.inbox.InboxClaim;
import io.restante.inbox.InboxMessage;
import io.restante.inbox.InboxScope;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Mailboxes;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.PullQuery;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.Queues;
import io.restante.record.CollectionAddress;
import io.restante.record.RecordAddress;
import io.restante.record.Records;
import io.restante.record.StoredRecord;
import io.restante.record.WriteOptions;
import io.restante.topic.EventQuery;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.PublishedEvent;
import io.restante.topic.TopicAddress;
import io.restante.topic.Topics;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.util.List;
import java.util.concurrent.Callable;

/** Calls the session beans for {@link SlowDiskIT}. The path names the call. */
@WebServlet("/*")
public class SlowDiskServlet extends HttpServlet {
  /** The resources of each kind: for reads, for repeated writes, and for receives. */
  static final List<String> NAMES = List.of("read", "repeated", "by-bean", "received");

  private static final long serialVersionUID = 1L;
  private static final String BEANS = "java:global/restante/restante-ejb/";

  @EJB(lookup = BEANS + "MailboxesBean!io.restante.mailbox.Mailboxes")
  private transient Mailboxes mailboxes;

  @EJB(lookup = BEANS + "QueuesBean!io.restante.queue.Queues")
  private transient Queues queues;

  @EJB(lookup = BEANS + "TopicsBean!io.restante.topic.Topics")
  private transient Topics topics;

  @EJB(lookup = BEANS + "RecordsBean!io.restante.record.Records")
  private transient Records records;

  @EJB(lookup = BEANS + "InboxBean!io.restante.inbox.Inbox")
  private transient Inbox inbox;

  @Resource private transient UserTransaction transaction;

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws ServletException {
    try {
      Object result =
          call(
              request.getPathInfo(),
              new Caller(request.getParameter("caller")),
              request.getParameter("domain"),
              request.getParameter("id"));
      response.getWriter().print(result);
    } catch (RestanteException refusal) {
      response.setStatus(refusal.code().status());
    } catch (Exception e) {
      throw new ServletException(e);
    }
  }

  private Object call(String path, Caller caller, String domain, String id) throws Exception {
    PullQuery pull = new PullQuery(new MailboxAddress(domain, "read"), 0, 10, null);
    InboxScope scope = new InboxScope(domain, "read");
    return switch (path) {
      case "/store" -> inTransaction(() -> store(caller, domain, id));
      case "/pull" ->
          mailboxes.pull(caller, pull).envelopes().stream()
              .map(PendingEnvelope::messageId)
              .toList();
      case "/read" -> events(caller, domain);
      case "/read-in-transaction" -> inTransaction(() -> events(caller, domain));
      case "/get" -> records.get(caller, record(domain, "read", id)).map(StoredRecord::key);
      case "/duplicate" -> inTransaction(() -> submit(caller, domain, "by-bean", id));
      case "/conflict" ->
          records.put(caller, record(domain, "by-bean", id), "1", new WriteOptions(99L, null));
      case "/claim" ->
          inTransaction(() -> inbox.claim(scope, InboxMessage.of(id, "t")))
                  instanceof InboxClaim.AlreadyCompleted
              ? id
              : "";
      default -> throw new IllegalArgumentException(path);
    };
  }

  /** Stores an item with this id in each resource. */
  private String store(Caller caller, String domain, String id) {
    for (String name : NAMES) {
      submit(caller, domain, name, id);
      records.put(caller, record(domain, name, id), "1", WriteOptions.NONE);
      topics.publish(
          caller, List.of(OutgoingEvent.of(new TopicAddress(domain, name), id, "t", null, "1")));
      queues.enqueue(caller, OutgoingMessage.of(new QueueAddress(domain, name), id, "1"));
    }
    inbox.process(new InboxScope(domain, "read"), InboxMessage.of(id, "t"), attempt -> id);
    return id;
  }

  private String submit(Caller caller, String domain, String mailbox, String id) {
    mailboxes.submit(caller, Submission.of(new MailboxAddress(domain, mailbox), id, new byte[1]));
    return id;
  }

  private List<String> events(Caller caller, String domain) {
    return topics
        .read(caller, new TopicAddress(domain, "read"), EventQuery.first())
        .events()
        .stream()
        .map(PublishedEvent::eventId)
        .toList();
  }

  private static RecordAddress record(String domain, String collection, String key) {
    return new RecordAddress(new CollectionAddress(domain, collection), key);
  }

  private Object inTransaction(Callable<Object> work) throws Exception {
    transaction.begin();
    Object result;
    try {
      result = work.call();
    } catch (RuntimeException failure) {
      transaction.rollback();
      throw failure;
    }
    transaction.commit();
    return result;
  }
}
