package io.restante.scheduling.due;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.due.SendItem;
import io.restante.engine.command.Command;
import io.restante.engine.command.ItemsCommand;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.resource.ResourceId;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.mailbox.SubmitReceipt;
import io.restante.mailbox.service.EnvelopeCommands;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.message.DefaultKey;
import io.restante.queue.service.QueueCommands;
import io.restante.topic.PublishReceipt;
import io.restante.topic.service.TopicCommands;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Creates the commands that send the stored items of schedules and sagas to a queue, topic or
 * mailbox. Rate limits do not apply to these commands.
 */
@ApplicationScoped
public class SendCommandFactory {
  @Inject private AccessControl access;
  @Inject private QueueCommands queues;
  @Inject private EnvelopeCommands envelopes;
  @Inject private TopicCommands topics;

  /**
   * Returns a command that sends an item. Its result is false if the target knows the id, with any
   * content.
   *
   * @throws RestanteException FORBIDDEN if the principal has lost its grant; NOT_FOUND if the
   *     target does not exist
   */
  public Command<Boolean> of(SendItem item, SendContext origin) {
    return prepare(item, origin, refusal -> naming(item.target(), refusal));
  }

  /**
   * Returns a command that sends an item at the request of a caller, who may not know the item.
   *
   * <p>If the item is refused for the principal that stored it, a caller with the grant sends it as
   * itself. A caller without the grant learns only the code of a refusal.
   */
  public Command<Boolean> requestedBy(Caller caller, SendItem item, SendContext origin) {
    if (!access.allows(caller, capability(item), origin.domain(), item.target())) {
      return prepare(item, origin, SendCommandFactory::withoutNames);
    }
    try {
      return of(item, origin);
    } catch (RestanteException refusal) {
      if (refusal.code().retryable() || caller.equals(origin.runsAs())) {
        throw refusal;
      }
      return of(item, origin.as(caller));
    }
  }

  /**
   * Requires a grant on the target. A refusal is not audited, because it repeats without any
   * request of the principal.
   */
  public void requireGrant(Capability wanted, SendItem item, SendContext origin) {
    if (!access.allows(origin.runsAs(), wanted, origin.domain(), item.target())) {
      throw new RestanteException(
          ErrorCode.FORBIDDEN,
          "The principal that stored the item lacks %s on its target. Ask an administrator."
              .formatted(wanted.text()));
    }
  }

  /** Returns the command for an item. {@code shown} rewords the refusals of the target. */
  private Command<Boolean> prepare(
      SendItem item, SendContext origin, UnaryOperator<RestanteException> shown) {
    requireGrant(capability(item), item, origin);
    Caller caller = origin.runsAs();
    if (item instanceof SendItem.ToQueue message) {
      return send(
          shown,
          queues.enqueue(caller, origin.message(message), DefaultKey.ofGroup(origin.name())),
          EnqueueReceipt::duplicate);
    }
    if (item instanceof SendItem.ToTopic event) {
      return send(
          shown,
          topics.publish(
              caller, List.of(RequestDecision.of(origin.event(event))), Optional.empty()),
          PublishReceipt::duplicate);
    }
    return send(
        shown,
        envelopes.submit(
            caller, null, List.of(RequestDecision.of(origin.envelope((SendItem.ToMailbox) item)))),
        SubmitReceipt::duplicate);
  }

  private static Capability capability(SendItem item) {
    if (item instanceof SendItem.ToQueue) {
      return Capability.QUEUE_ENQUEUE;
    }
    return item instanceof SendItem.ToTopic ? Capability.TOPIC_PUBLISH : Capability.MAILBOX_SUBMIT;
  }

  private static <T> Command<Boolean> send(
      UnaryOperator<RestanteException> shown, ItemsCommand<T> command, Predicate<T> isDuplicate) {
    command.refusals().forEach(decision -> require(shown, decision));
    return new Send<>(shown, command, isDuplicate);
  }

  private static <T> T require(
      UnaryOperator<RestanteException> shown, RequestDecision<T> decision) {
    if (decision.refusal() != null) {
      throw shown.apply(decision.refusal());
    }
    return decision.result();
  }

  private static RestanteException withoutNames(RestanteException refusal) {
    return new RestanteException(
        refusal.code(),
        "An item was refused by a target to which you may not send. Ask an administrator.",
        refusal.retryAfter().orElse(null));
  }

  /**
   * Adds the target to its refusal. Otherwise the caller would take it for a refusal of the
   * schedule or saga.
   */
  static RestanteException naming(String target, RestanteException refusal) {
    return new RestanteException(
        refusal.code(),
        "The item for " + target + " was refused: " + refusal.getMessage(),
        refusal.retryAfter().orElse(null));
  }

  private record Send<T>(
      UnaryOperator<RestanteException> shown, ItemsCommand<T> command, Predicate<T> isDuplicate)
      implements Command<Boolean> {
    private static final Set<ErrorCode> KNOWN_ID =
        Set.of(ErrorCode.CONFLICT, ErrorCode.MESSAGE_ID_CONFLICT);

    @Override
    public Collection<ResourceId> resources() {
      return command.resources();
    }

    @Override
    public RequestSize size() {
      return command.size();
    }

    @Override
    public void declare(UnitOfWork work) {
      command.declare(work);
    }

    @Override
    public Boolean execute(UnitOfWork work) {
      RequestDecision<T> decision = command.execute(work).get(0);
      boolean hasOtherContent =
          decision.refusal() != null && KNOWN_ID.contains(decision.refusal().code());
      return !hasOtherContent && !isDuplicate.test(require(shown, decision));
    }
  }
}
