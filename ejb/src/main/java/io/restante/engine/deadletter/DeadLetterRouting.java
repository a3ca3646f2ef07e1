package io.restante.engine.deadletter;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.Protection;
import io.restante.access.service.AccessControl;
import io.restante.engine.body.ProtectedContent;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Address;
import io.restante.identifier.Identifiers;
import io.restante.queue.QueueAddress;
import io.restante.queue.RetryPolicy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Configures the routes to dead-letter queues and expiry queues, and checks their grants. A route
 * runs in the name of one principal, so another caller must not gain content by sending more
 * messages along it.
 */
@ApplicationScoped
public class DeadLetterRouting {
  @Inject private DeadLetterRouteStore store;
  @Inject private DeadLetterTargets targets;
  @Inject private QueueOutlets.Reader outlets;
  @Inject private AccessControl access;

  /**
   * A queue or a group that has dead letters.
   *
   * @param content the queue, or the topic of the group
   */
  public record Source(
      ResourceId resource, Address address, Address content, Protection protection) {}

  /** Returns true if a retry may come sooner, so that an outage uses up more attempts. */
  public static boolean retriesSooner(RetryPolicy from, RetryPolicy to) {
    return to.baseMillis() < from.baseMillis()
        || to.maxMillis() < from.maxMillis()
        || to.factor() < from.factor()
        || to.jitter() != from.jitter();
  }

  /**
   * Applies a setting of a locked source. A caller that repeats the current target becomes the
   * principal of the route, if it has the grants. If dead letters wait for the route, it also needs
   * the grant to redrive them.
   *
   * @param name the target as the request has it: null to keep the route, and empty to remove it
   */
  public void set(Caller caller, Source source, boolean isOfExpired, String name) {
    if (name == null) {
      return;
    }
    Optional<DeadLetterRoute> current =
        store.of(source.resource()).stream()
            .filter(route -> route.isOfExpired() == isOfExpired)
            .findAny();
    if (name.isEmpty()) {
      current.ifPresent(store::delete);
      return;
    }
    QueueAddress target = queue(source, name);
    if (current.filter(route -> route.target().equals(name)).isEmpty()) {
      requireUsable(caller, source, DeadLetterRoute.setting(isOfExpired), target);
    } else if (current.get().runsAs().equals(caller)
        || missingGrant(caller, source, target).isPresent()
        || (current.get().problem() != null
            && !access.allows(caller, Capability.DEADLETTER_REDRIVE, source.address()))) {
      return;
    }
    current.ifPresent(store::delete);
    store.add(source.resource(), isOfExpired, name, caller);
  }

  /**
   * Requires that the caller can read no more content after an action has sent more messages along
   * a route.
   *
   * @param target null if the source has no such route
   * @param action the subject of a sentence
   */
  public void requireNoDisclosure(Caller caller, Source source, String target, String action) {
    if (target == null || !disclosure(caller, source).ofWaiting(queue(source, target))) {
      return;
    }
    String why =
        "%s may move more messages to the queue %s, and you may be able to read them there or further on."
            .formatted(action, target);
    if (source.address() instanceof QueueAddress queue
        && !access.allows(caller, Capability.QUEUE_READ, queue)) {
      access.requireAlso(caller, Capability.QUEUE_CONSUME, queue, why);
    }
    // The caller reads the source, as each manager of a group does, but not its protected parts.
    access.requireAlso(caller, Capability.PROTECTED_READ, source.content(), why);
  }

  /** Does the same for an action that also lets the dead letters of a queue take the route. */
  public void requireNoDisclosureOfParked(
      Caller caller, Source source, String target, String action) {
    requireNoDisclosure(caller, source, target, action);
    if (target != null && disclosure(caller, source).ofParked(queue(source, target))) {
      requireRedriver(caller, source, action);
    }
  }

  private DeadLetterDisclosure disclosure(Caller caller, Source source) {
    return new DeadLetterDisclosure(
        source, (wanted, on) -> access.allows(caller, wanted, on), outlets);
  }

  private static QueueAddress queue(Source source, String name) {
    return new QueueAddress(source.address().domain(), name);
  }

  /**
   * Requires that a route may move dead letters now. Returns its target. Audits nothing, because a
   * task repeats it.
   */
  public QueueAddress requireOpen(DeadLetterRoute route, Source source) {
    QueueAddress target = queue(source, route.target());
    RequiredGrant missing = missingGrant(route.runsAs(), source, target).orElse(null);
    if (missing != null) {
      throw new RestanteException(
          ErrorCode.FORBIDDEN,
          "The principal that has set it lacks %s on %s. Grant it, or repeat the setting as another principal."
              .formatted(missing.capability().text(), missing.on().resource()));
    }
    Protection found =
        targets
            .protection(target)
            .orElseThrow(
                () ->
                    new RestanteException(
                        ErrorCode.NOT_FOUND, "The queue does not exist. Create it."));
    requireProtection(source, target, found);
    return target;
  }

  /** The target need not exist yet, so that definitions can be applied in any order. */
  private void requireUsable(Caller caller, Source source, String setting, QueueAddress target) {
    if (target.equals(source.address())) {
      throw new ValidationFailedException(
          setting, "must be another queue, and not this queue itself");
    }
    Identifiers.requireNewName(setting, target.queue());
    String why = setting + " moves messages in your name.";
    needs(source, target)
        .forEach(need -> access.requireAlso(caller, need.capability(), need.on(), why));
    requireRedriver(caller, source, setting);
    targets.protection(target).ifPresent(found -> requireProtection(source, target, found));
  }

  /**
   * Requires the grant to redrive if the source has dead letters. A consumer could have finished
   * the later messages itself, but not the parked ones.
   */
  private void requireRedriver(Caller caller, Source source, String action) {
    if (store.hasDeadLetters(source.resource())) {
      access.requireAlso(
          caller,
          Capability.DEADLETTER_REDRIVE,
          source.address(),
          action + " also moves the dead letters that exist.");
    }
  }

  private static void requireProtection(Source source, QueueAddress target, Protection ofTarget) {
    ProtectedContent.requireKept(source.content(), source.protection(), target, ofTarget);
  }

  private record RequiredGrant(Capability capability, Address on) {}

  private Optional<RequiredGrant> missingGrant(Caller caller, Source source, QueueAddress target) {
    return needs(source, target).stream()
        .filter(need -> !access.allows(caller, need.capability(), need.on()))
        .findFirst();
  }

  private static List<RequiredGrant> needs(Source source, QueueAddress target) {
    boolean isQueue = source.resource().kind() == ResourceKind.QUEUE;
    List<RequiredGrant> needs = new ArrayList<>();
    needs.add(
        new RequiredGrant(
            isQueue ? Capability.QUEUE_CONSUME : Capability.GROUP_CONSUME, source.address()));
    needs.add(new RequiredGrant(Capability.QUEUE_ENQUEUE, target));
    if (!source.protection().isEmpty()) {
      needs.add(new RequiredGrant(Capability.PROTECTED_READ, source.content()));
      needs.add(new RequiredGrant(Capability.PROTECTED_WRITE, target));
    }
    return needs;
  }
}
