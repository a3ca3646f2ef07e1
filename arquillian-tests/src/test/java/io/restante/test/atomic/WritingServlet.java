package io.restante.test.atomic;

import io.restante.access.Caller;
import io.restante.error.RestanteException;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Mailboxes;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.Queues;
import io.restante.record.CollectionAddress;
import io.restante.record.Records;
import io.restante.record.WriteOptions;
import io.restante.topic.OutgoingEvent;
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

/**
 * A servlet that writes to resources in one transaction, in the order of its parameters. It answers
 * {@code COMMITTED} or an error code.
 */
@WebServlet("/write")
public class WritingServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;

  @EJB(lookup = "java:global/restante/restante-ejb/MailboxesBean!io.restante.mailbox.Mailboxes")
  private transient Mailboxes mailboxes;

  @EJB(lookup = "java:global/restante/restante-ejb/RecordsBean!io.restante.record.Records")
  private transient Records records;

  @EJB(lookup = "java:global/restante/restante-ejb/TopicsBean!io.restante.topic.Topics")
  private transient Topics topics;

  @EJB(lookup = "java:global/restante/restante-ejb/QueuesBean!io.restante.queue.Queues")
  private transient Queues queues;

  @Resource private transient UserTransaction transaction;

  @Override
  protected void doPost(HttpServletRequest request, HttpServletResponse response)
      throws ServletException {
    try {
      response.getWriter().print(writeAll(request));
    } catch (Exception e) {
      throw new ServletException(e);
    }
  }

  private String writeAll(HttpServletRequest request) throws Exception {
    transaction.begin();
    try {
      for (String kind : request.getParameterValues("kind")) {
        for (String name : request.getParameterValues("name")) {
          write(request, kind, name);
        }
      }
    } catch (RestanteException refusal) {
      transaction.rollback();
      return refusal.code().name();
    }
    transaction.commit();
    return "COMMITTED";
  }

  private void write(HttpServletRequest request, String kind, String name) {
    Caller caller = new Caller(request.getParameter("caller"));
    String domain = request.getParameter("domain");
    String id = request.getParameter("id");
    switch (kind) {
      case "mailbox" ->
          mailboxes.submit(
              caller, Submission.of(new MailboxAddress(domain, name), id, new byte[1]));
      case "collection" ->
          records.put(
              caller, new CollectionAddress(domain, name).record(id), "0", WriteOptions.NONE);
      case "topic" ->
          topics.publish(
              caller,
              List.of(OutgoingEvent.of(new TopicAddress(domain, name), id, "written", id, "{}")));
      case "queue" ->
          queues.enqueue(caller, OutgoingMessage.of(new QueueAddress(domain, name), id, "{}"));
      default -> throw new IllegalArgumentException(kind);
    }
  }
}
