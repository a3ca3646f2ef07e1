package io.restante.mailbox.service;

import io.restante.engine.command.Command;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import java.util.Collection;
import java.util.List;

/** A command that locks one mailbox. By default, it declares no further rows. */
public interface MailboxCommand<T> extends Command<T> {
  long mailboxId();

  @Override
  default Collection<ResourceId> resources() {
    return List.of(ResourceKind.MAILBOX.resource(mailboxId()));
  }

  @Override
  default void declare(UnitOfWork work) {}
}
