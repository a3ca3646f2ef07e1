package io.restante.due;

import io.restante.access.AccessControl;
import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.command.Command;
import io.restante.command.ItemsCommand;
import io.restante.command.UnitOfWork;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.mailbox.EnvelopeCommands;
import io.restante.mailbox.SubmitReceipt;
import io.restante.pipeline.Decision;
import io.restante.pipeline.RequestSize;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.QueueCommands;
import io.restante.resource.ResourceId;
import io.restante.topic.PublishReceipt;
import io.restante.topic.TopicCommands;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The factory of commands that send stored items. Rate limits do not apply to them. */
@ApplicationScoped
public class Sends {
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
  public Command<Boolean> of(SendItem item, Origin origin) {
    Caller caller = origin.runsAs();
    if (item instanceof SendItem.ToQueue message) {
      requireGrant(Capability.QUEUE_ENQUEUE, item, origin);
      return send(
          item,
          queues.enqueue(caller, origin.message(message), origin.name()),
          EnqueueReceipt::duplicate);
    }
    if (item instanceof SendItem.ToTopic event) {
      requireGrant(Capability.TOPIC_PUBLISH, item, origin);
      return send(
          item,
          topics.publish(caller, List.of(Decision.of(origin.event(event))), Optional.empty()),
          PublishReceipt::duplicate);
    }
    requireGrant(Capability.MAILBOX_SUBMIT, item, origin);
    return send(
        item,
        envelopes.submit(
            caller, null, List.of(Decision.of(origin.envelope((SendItem.ToMailbox) item)))),
        SubmitReceipt::duplicate);
  }

  /**
   * Requires a grant on the target. A refusal is not audited, because it repeats without any
   * request of the principal.
   */
  public void requireGrant(Capability wanted, SendItem item, Origin origin) {
    if (!access.allows(origin.runsAs(), wanted, origin.domain(), item.target())) {
      throw new RestanteException(
          ErrorCode.FORBIDDEN,
          "The item is sent as the principal %s, which lacks %s on %s. Ask an administrator."
              .formatted(origin.runsAs().principalId(), wanted.text(), item.target()));
    }
  }

  private static <T> Command<Boolean> send(
      SendItem item, ItemsCommand<T> command, Predicate<T> isDuplicate) {
    command.refusals().forEach(decision -> require(item.target(), decision));
    return new Send<>(item.target(), command, isDuplicate);
  }

  private static <T> T require(String target, Decision<T> decision) {
    if (decision.refusal() != null) {
      throw naming(target, decision.refusal());
    }
    return decision.result();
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

  private record Send<T>(String target, ItemsCommand<T> command, Predicate<T> isDuplicate)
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
    public void announce(UnitOfWork work) {
      command.announce(work);
    }

    @Override
    public Boolean execute(UnitOfWork work) {
      Decision<T> decision = command.execute(work).get(0);
      boolean hasOtherContent =
          decision.refusal() != null && KNOWN_ID.contains(decision.refusal().code());
      return !hasOtherContent && !isDuplicate.test(require(target, decision));
    }
  }
}
