package io.restante.inbox.service;

import io.restante.engine.outbox.DeadLetterRedriver;
import io.restante.engine.outbox.DeadLetterReference;
import io.restante.error.ValidationFailedException;
import io.restante.inbox.InboxDeadLetters;
import io.restante.inbox.InboxScope;
import io.restante.inbox.MessageId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;

/**
 * Opens a dead message again, as {@link InboxDeadLetters#retry} does. This causes no delivery: the
 * administrator who moved the reference must have the message delivered again.
 */
@ApplicationScoped
class InboxRedriver implements DeadLetterRedriver {
  @Inject private InboxOperatorStore store;
  @Inject private Clock clock;

  @Override
  public boolean handles(String kind) {
    return kind.equals(InboxReference.KIND);
  }

  @Override
  public boolean redrive(DeadLetterReference reference) {
    try {
      return InboxReference.isWhole(reference)
          && store.reopen(
              InboxScope.ofResource(reference.domain(), reference.resource()),
              MessageId.ofEncoded(reference.messageId()),
              reference.generation(),
              clock.instant());
    } catch (ValidationFailedException e) {
      throw new IllegalArgumentException(e.field(), e);
    }
  }

  /** A reference without the names of its message cannot be checked, and stays. */
  @Override
  public boolean isCurrent(DeadLetterReference reference) {
    return !InboxReference.isWhole(reference)
        || store.isDead(
            InboxScope.ofResource(reference.domain(), reference.resource()),
            MessageId.ofEncoded(reference.messageId()),
            reference.generation());
  }
}
