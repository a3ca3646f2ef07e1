package io.restante.test.decision.ledger;

import io.restante.access.Caller;
import io.restante.inbox.Inbox;
import io.restante.inbox.InboxClaim;
import io.restante.inbox.InboxMessage;
import io.restante.inbox.InboxScope;
import io.restante.inbox.MessageId;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Mailboxes;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.Queues;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** The steps of a {@link Script} that need the classes of Restante. */
@SuppressWarnings("BanJNDI") // The names are constants.
final class SessionBeans {
  private static final InboxScope SCOPE = InboxScope.of("ledger");

  private SessionBeans() {}

  static void complete(String id) throws NamingException {
    Inbox inbox = InitialContext.doLookup(Inbox.JNDI_NAME);
    InboxMessage message = InboxMessage.of(id, "entry");
    if (!(inbox.claim(SCOPE, message) instanceof InboxClaim.Claimed)) {
      throw new IllegalStateException("The inbox has " + id);
    }
    inbox.complete(SCOPE, message.id());
  }

  static void find(String id) throws NamingException {
    Inbox inbox = InitialContext.doLookup(Inbox.JNDI_NAME);
    if (inbox.find(SCOPE, new MessageId(id)).isEmpty()) {
      throw new IllegalStateException("The inbox lacks " + id);
    }
  }

  /**
   * @param words the domain, the mailbox, the queue for the report, the replace key and the id
   */
  static void submit(String principal, String[] words) throws NamingException {
    InitialContext.<Mailboxes>doLookup(
            "java:global/restante/restante-ejb/MailboxesBean!io.restante.mailbox.Mailboxes")
        .submit(
            new Caller(principal),
            Submission.of(new MailboxAddress(words[0], words[1]), words[4], new byte[] {1})
                .reportedTo(words[2])
                .replacing(words[3]));
  }

  static void enqueue(String principal, String[] queueAndId) throws NamingException {
    InitialContext.<Queues>doLookup(
            "java:global/restante/restante-ejb/QueuesBean!io.restante.queue.Queues")
        .enqueue(
            new Caller(principal),
            OutgoingMessage.of(new QueueAddress("main", queueAndId[0]), queueAndId[1], "1"));
  }
}
