package io.restante.mailbox.service;

import io.restante.command.Command;
import io.restante.command.UnitOfWork;
import io.restante.resource.ResourceId;
import io.restante.resource.ResourceKind;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/** A command that changes envelopes of one mailbox in the caller's transaction. */
public record MailboxChange<T>(long mailboxId, Function<LockedMailboxes, T> change)
    implements Command<T> {
  @Override
  public Collection<ResourceId> resources() {
    return List.of(ResourceKind.MAILBOX.resource(mailboxId));
  }

  @Override
  public void announce(UnitOfWork work) {}

  @Override
  public T execute(UnitOfWork work) {
    return change.apply(LockedMailboxes.of(work));
  }
}
