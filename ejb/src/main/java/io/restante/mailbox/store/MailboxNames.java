package io.restante.mailbox.store;

import io.restante.engine.outbox.OutboxSubjectNames;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** The names of mailboxes, for outbox events. */
@ApplicationScoped
public class MailboxNames implements OutboxSubjectNames {
  /** The {@code subject_type} of events about mailboxes. */
  public static final String SUBJECT_TYPE = "mailbox";

  @Inject private MailboxStore store;

  @Override
  public String subjectType() {
    return SUBJECT_TYPE;
  }

  @Override
  public Name nameOf(long mailboxId) {
    return store
        .address(mailboxId)
        .map(address -> new Name(address.domain(), address.resource()))
        .orElse(Name.NONE);
  }
}
