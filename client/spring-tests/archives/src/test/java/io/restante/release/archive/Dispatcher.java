package io.restante.release.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.access.Caller;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Mailboxes;
import io.restante.mailbox.Submission;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJB;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Passes the number of each job on to a driver. It names no domain. */
@MessageDriven(
    activationConfig =
        @ActivationConfigProperty(propertyName = "destination", propertyValue = "jobs"))
public class Dispatcher implements MessageListener {
  @EJB(lookup = "java:global/restante/restante-ejb/MailboxesBean!io.restante.mailbox.Mailboxes")
  private Mailboxes mailboxes;

  @Override
  public void onMessage(Message job) {
    try {
      String number = job.getBody(String.class);
      mailboxes.submit(
          Caller.named("backend"),
          Submission.of(MailboxAddress.of("driver-17"), "job-" + number, number.getBytes(UTF_8)));
    } catch (JMSException e) {
      throw new IllegalArgumentException("A job must be a text.", e);
    }
  }
}
