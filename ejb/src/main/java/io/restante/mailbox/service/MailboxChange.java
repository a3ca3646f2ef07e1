package io.restante.mailbox.service;

import io.restante.engine.command.UnitOfWork;
import java.util.function.Function;

/** A command that changes envelopes of one mailbox in the caller's transaction. */
public record MailboxChange<T>(long mailboxId, Function<LockedMailboxes, T> change)
    implements MailboxCommand<T> {

  @Override
  public T execute(UnitOfWork work) {
    return change.apply(LockedMailboxes.of(work));
  }
}
