package io.restante.test.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.access.Caller;
import io.restante.mailbox.EnvelopeState;
import io.restante.mailbox.EnvelopeStatus;
import io.restante.mailbox.ListedEnvelope;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Mailboxes;
import io.restante.mailbox.PendingListQuery;
import io.restante.mailbox.Submission;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The look-up and the list of envelopes, for an application on the server. */
@ExtendWith(ArquillianExtension.class)
@Tag("slow")
class SessionBeanStatusIT {
  private final InsideFixture fixture = InsideFixture.load();

  @EJB(lookup = "java:global/restante/restante-ejb/MailboxesBean!io.restante.mailbox.Mailboxes")
  private Mailboxes mailboxes;

  @Resource private UserTransaction transaction;

  @Deployment
  static WebArchive deployment() {
    return InsideMailboxArchive.of(SessionBeanStatusIT.class, 1, 1);
  }

  @Test
  void readsJoinTheTransactionAndAMissDoesNotMarkItForRollback() throws Exception {
    MailboxAddress mailbox = new MailboxAddress(fixture.domain(), fixture.mailbox(0));
    Caller sender = new Caller(fixture.sender(0));
    Caller inspector = new Caller(fixture.inspector());
    PendingListQuery all = PendingListQuery.of(fixture.domain(), null);

    transaction.begin();
    try {
      mailboxes.submit(sender, Submission.of(mailbox, "job", new byte[1]));

      assertThat(mailboxes.status(inspector, mailbox, "job", sender.principalId()))
          .map(EnvelopeStatus::state)
          .contains(EnvelopeState.PENDING);
      assertThat(mailboxes.listPending(inspector, all).envelopes())
          .map(ListedEnvelope::messageId)
          .containsExactly("job");
      assertThat(mailboxes.count(inspector, mailbox, null)).isOne();
      assertThat(mailboxes.status(sender, mailbox, "job", null)).isEmpty();
      assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_ACTIVE);
    } finally {
      transaction.rollback();
    }

    assertThat(mailboxes.status(inspector, mailbox, "job", sender.principalId())).isEmpty();
    assertThat(mailboxes.listPending(inspector, all).envelopes()).isEmpty();
  }
}
