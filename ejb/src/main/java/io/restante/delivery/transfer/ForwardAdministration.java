package io.restante.delivery.transfer;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.engine.body.ProtectedContent;
import io.restante.engine.resource.UpsertResult;
import io.restante.error.NotFoundException;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.platform.precondition.Precondition;
import io.restante.queue.QueueAddress;
import io.restante.queue.deadletter.QueueDeadLetterGuard;
import io.restante.queue.message.MessageTerms;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Sets, shows and deletes forwards. Each change commits together with its audit entry. */
@Stateless
public class ForwardAdministration {
  @Inject private ForwardStore store;
  @Inject private ForwardLoops loops;
  @Inject private QueueStore queues;
  @Inject private PeerRegistry peers;
  @Inject private AccessControl access;
  @Inject private QueueDeadLetterGuard deadLetterGuard;
  @Inject private ProtectedContent protectedContent;
  @Inject private AuditTrail audit;
  @Inject private Clock clock;

  /**
   * Creates or replaces a forward. Locks the counters of the source queue, and then the forward. So
   * each later lease has a higher fence, and its batch reads the new target.
   */
  public UpsertResult<ForwardState> put(
      Caller caller, QueueAddress address, ForwardTarget target, Precondition precondition) {
    QueueEntry source = requireOperator(caller, address);
    access.require(caller, Capability.QUEUE_CONSUME, address);
    protectedContent.requireReader(caller, address, source.protection());
    if (target.peer() == null) {
      requireLocalTarget(caller, source, target.address());
    } else if (!peers.config().peers().containsKey(target.peer())) {
      throw new ValidationFailedException(
          "peer",
          "must be a name in the server's setting restante.peers. It is "
              + Identifiers.quote(target.peer()));
    }
    long nextFence = queues.lockNextFence(source.id()).orElseThrow(NotFoundException::new);
    if (target.peer() == null && !needsKeys(address) && needsKeys(target.address())) {
      throw new ValidationFailedException(
          "queue",
          "must not be STRICT_PER_KEY without messageGroups, because the messages of the source may have no ordering keys");
    }
    Optional<Forward> present = lock(source, precondition);
    Forward forward = present.orElseGet(() -> new Forward(source.id(), clock.instant()));
    ForwardTarget before = present.map(Forward::target).orElse(target);
    forward.replace(target, caller, nextFence);
    if (present.isEmpty()) {
      store.add(forward);
    }
    audit.record(
        entry(caller, present.isEmpty() ? "forward.create" : "forward.change", address)
            .withDetail(describe(target))
            .withChanges(before, target));
    store.flush();
    return new UpsertResult<>(state(address, forward), present.isEmpty());
  }

  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public ForwardState get(Caller caller, QueueAddress address) {
    return state(
        address,
        store
            .read(requireOperator(caller, address).id())
            .orElseThrow(() -> NotFoundException.without("queue", "forward"))
            .forward());
  }

  /**
   * Deletes a forward. Locks only its row. A batch that is on its way to the target is completed.
   */
  public void delete(Caller caller, QueueAddress address, Precondition precondition) {
    Forward forward =
        lock(requireOperator(caller, address), precondition)
            .orElseThrow(() -> NotFoundException.without("queue", "forward"));
    deadLetterGuard.requireForDelay(caller, address, "The deletion of the forward");
    store.delete(forward);
    audit.record(entry(caller, "forward.delete", address));
  }

  private ForwardState state(QueueAddress source, Forward forward) {
    return forward
        .state()
        .withWarnings(loops.warnings(source.domain(), List.of(source.queue())).get(source.queue()));
  }

  private Optional<Forward> lock(QueueEntry source, Precondition precondition) {
    Optional<Forward> present = store.lock(source.id());
    precondition.require("forward", () -> present.map(forward -> forward.state().etag()));
    return present;
  }

  private QueueEntry requireOperator(Caller caller, QueueAddress address) {
    access.require(caller, Capability.TRANSFER_OPERATE, address);
    return queues.find(address).orElseThrow(NotFoundException::new);
  }

  private void requireLocalTarget(Caller caller, QueueEntry source, QueueAddress target) {
    if (target.equals(source.address())) {
      throw new ValidationFailedException("queue", "must not be the source queue");
    }
    access.require(caller, Capability.QUEUE_ENQUEUE, target);
    queues.find(target).orElseThrow(NotFoundException::new).requireProtectionOf(source);
  }

  private boolean needsKeys(QueueAddress queue) {
    return MessageTerms.requiresKey(
        queues.find(queue).flatMap(queues::read).orElseThrow(NotFoundException::new).policy());
  }

  private static String describe(ForwardTarget target) {
    return "to "
        + (target.peer() == null ? "" : target.peer() + "/")
        + target.domain()
        + "/"
        + target.queue();
  }

  private static AuditEntry entry(Caller caller, String action, QueueAddress address) {
    return AuditEntry.of(caller.principalId(), action).on(address);
  }
}
