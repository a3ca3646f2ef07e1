package io.restante.protocol.resource;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.identifier.Identifiers;
import io.restante.topic.GroupAddress;
import io.restante.topic.group.administration.NamedSubscription;
import io.restante.topic.group.administration.SubscriptionGroups;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Deletes the groups of durable subscriptions. JMS names such a subscription without its topic. */
@ApplicationScoped
public class SubscriptionRemover {
  @Inject private AccessControl access;
  @Inject private SubscriptionGroups subscriptions;
  @Inject private SubscriberRegistry subscribers;

  /**
   * The name of a subscription.
   *
   * @param clientId null if all clients share the subscription
   * @param domain decides if several domains have a subscription with this name
   */
  public record Name(String clientId, String name, String domain) {}

  /**
   * Returns the groups of a subscription that the caller may delete now. Without strict ids, it has
   * one for each topic that it was used for.
   *
   * @throws RestanteException NOT_FOUND, FORBIDDEN, or CONFLICT if it has a consumer on any node,
   *     or the name is ambiguous
   */
  public List<GroupAddress> find(Caller caller, Name wanted) {
    List<GroupAddress> created =
        visible(caller, subscriptions.createdBy(wanted.clientId(), wanted.name()));
    List<GroupAddress> all =
        created.isEmpty()
            ? visible(caller, subscriptions.namedAfter(wanted.clientId(), wanted.name()))
            : created;
    if (all.isEmpty()) {
      throw refusal(
          ErrorCode.NOT_FOUND, wanted, "does not exist, or you have no grant for its group.");
    }
    List<GroupAddress> groups =
        all.stream().map(GroupAddress::domain).distinct().count() == 1
            ? all
            : all.stream().filter(group -> group.domain().equals(wanted.domain())).toList();
    if (groups.isEmpty() || (created.isEmpty() && groups.size() > 1)) {
      throw refusal(
          ErrorCode.CONFLICT, wanted, "fits several groups. Delete the right one over REST.");
    }
    for (GroupAddress group : groups) {
      access.require(caller, Capability.GROUP_MANAGE, group);
      if (subscribers.isActive(
          new NamedSubscription(group.topic(), wanted.clientId(), wanted.name(), null, true))) {
        throw refusal(ErrorCode.CONFLICT, wanted, "has a consumer. Close it first.");
      }
      subscribers.requireUnusedElsewhere(group);
    }
    return groups;
  }

  /** Deletes a subscription with its unfinished events, or refuses that as {@link #find} does. */
  public void delete(Caller caller, Name wanted) {
    for (GroupAddress group : find(caller, wanted)) {
      subscribers.delete(caller, group);
    }
  }

  private List<GroupAddress> visible(Caller caller, List<GroupAddress> groups) {
    return groups.stream()
        .filter(
            group ->
                access.allows(caller, Capability.GROUP_MANAGE, group)
                    || access.allows(caller, Capability.GROUP_CONSUME, group))
        .toList();
  }

  private static RestanteException refusal(ErrorCode code, Name wanted, String why) {
    return new RestanteException(
        code, "The subscription " + Identifiers.quote(wanted.name()) + " " + why);
  }
}
