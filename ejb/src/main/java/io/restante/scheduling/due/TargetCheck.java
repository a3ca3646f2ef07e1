package io.restante.scheduling.due;

import io.restante.due.SendItem;
import io.restante.engine.body.JsonText;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.mailbox.service.EnvelopeCommands;
import io.restante.queue.message.DefaultKey;
import io.restante.queue.service.QueueCommands;
import io.restante.topic.service.TopicCommands;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;

/**
 * Checks the item of a schedule or saga against its target, before the item is stored. It reads the
 * committed settings of the target, and locks nothing.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class TargetCheck {
  @Inject private QueueCommands queues;
  @Inject private EnvelopeCommands envelopes;
  @Inject private TopicCommands topics;

  /**
   * Requires that the item is valid, that the principal may send it, and that the settings of its
   * target allow it.
   */
  public void require(SendItem item, SendContext origin) {
    try {
      check(item, origin);
    } catch (ValidationFailedException ofField) {
      throw ofField;
    } catch (RestanteException refusal) {
      throw SendCommandFactory.naming(item.target(), refusal);
    }
  }

  private void check(SendItem item, SendContext origin) {
    if (item instanceof SendItem.ToQueue message) {
      queues.requireAcceptable(
          origin.runsAs(), origin.message(message), DefaultKey.ofGroup(origin.name()));
      JsonText.require("payload", message.payload());
    } else if (item instanceof SendItem.ToTopic event) {
      topics.requireAcceptable(origin.runsAs(), origin.event(event));
      JsonText.require("payload", event.payload());
    } else {
      envelopes.requireAcceptable(origin.runsAs(), origin.envelope((SendItem.ToMailbox) item));
    }
  }
}
