package io.restante.test.pipeline;

import io.restante.access.Caller;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Mailboxes;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.Queues;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;

/** A servlet that submits an envelope and sends a message in one transaction. */
@WebServlet("/send")
public class BothKindsServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;

  @EJB(lookup = "java:global/restante/restante-ejb/MailboxesBean!io.restante.mailbox.Mailboxes")
  private transient Mailboxes mailboxes;

  @EJB(lookup = "java:global/restante/restante-ejb/QueuesBean!io.restante.queue.Queues")
  private transient Queues queues;

  @Resource private transient UserTransaction transaction;

  @Override
  protected void doPost(HttpServletRequest request, HttpServletResponse response)
      throws ServletException {
    Caller caller = new Caller(request.getParameter("caller"));
    String domain = request.getParameter("domain");
    String id = request.getParameter("id");
    try {
      transaction.begin();
      mailboxes.submit(
          caller,
          Submission.of(
              new MailboxAddress(domain, request.getParameter("mailbox")), id, new byte[1]));
      queues.enqueue(
          caller,
          OutgoingMessage.of(new QueueAddress(domain, request.getParameter("queue")), id, "{}"));
      transaction.commit();
    } catch (Exception e) {
      throw new ServletException(e);
    }
  }
}
