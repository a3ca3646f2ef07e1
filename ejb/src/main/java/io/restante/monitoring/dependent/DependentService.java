package io.restante.monitoring.dependent;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.access.service.KeptGrants;
import io.restante.access.service.KeptGrants.KeptGrant;
import io.restante.access.service.PrincipalService;
import io.restante.engine.resource.DomainService;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;

/** Tells an operator which settings fail after a deletion, or after a principal is disabled. */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class DependentService {
  private static final int MAX_LISTED = 100;

  /** One principal may have applied all definitions of a domain. */
  private static final int MAX_ORPHANS = 1_000;

  /** The capability that deletes a resource of each kind. */
  private static final Map<String, Capability> TO_DELETE =
      Map.of(
          "queues", Capability.QUEUE_MANAGE,
          "topics", Capability.TOPIC_MANAGE,
          "mailboxes", Capability.MAILBOX_MANAGE,
          "collections", Capability.RECORD_MANAGE);

  /** A caller with none of these sees no setting, and so starts no search. */
  private static final List<Capability> OF_SETTINGS =
      List.of(
          Capability.QUEUE_MANAGE,
          Capability.QUEUE_INSPECT,
          Capability.GROUP_MANAGE,
          Capability.TRANSFER_OPERATE,
          Capability.MAILBOX_MANAGE,
          Capability.SCHEDULE_MANAGE);

  @Inject private DependentStore store;
  @Inject private KeptGrants keptGrants;
  @Inject private PrincipalService principals;
  @Inject private DomainService domains;
  @Inject private AccessControl access;

  /**
   * Returns the settings that send to a resource. They name it, so it need not exist.
   *
   * @param resource such as {@code queues/orders}
   */
  public Dependents ofResource(Caller caller, String domain, String resource) {
    Identifiers.require("domain", domain);
    access.require(caller, toDelete(resource), domain, resource);
    domains.requireId(domain);
    List<Dependent> found = store.sendingTo(domain, resource, MAX_LISTED + 1);
    boolean seesGrants = access.isAdministrator(caller);
    List<KeptGrant> grants =
        seesGrants ? keptGrants.of(domain, resource, MAX_LISTED + 1) : List.of();
    return new Dependents(
        first(found).stream()
            .map(each -> maySee(caller, each) ? each : each.withoutNames())
            .toList(),
        seesGrants ? first(grants) : null,
        Math.max(found.size(), grants.size()) <= MAX_LISTED && store.examinesDomain(domain));
  }

  /** Returns the settings of all domains that run as a principal. */
  public Dependents ofPrincipal(Caller caller, String principalId) {
    access.requireAdministrator(caller, "principal.show");
    String id = principals.policy(caller, principalId).principal().principalId();
    List<Dependent> found = store.runningAs(id, MAX_LISTED + 1);
    return new Dependents(
        first(found), null, found.size() <= MAX_LISTED && store.examinesInstallation());
  }

  /**
   * Returns the settings of a domain whose principal is gone, as far as the caller may see them.
   */
  public Dependents orphaned(Caller caller, String domain) {
    Identifiers.require("domain", domain);
    if (access.patterns(caller, OF_SETTINGS, domain, "*").all().isEmpty()) {
      return new Dependents(List.of(), null, true);
    }
    List<Dependent> found = store.orphaned(domain, MAX_ORPHANS + 1);
    return new Dependents(
        found.stream().limit(MAX_ORPHANS).filter(each -> maySee(caller, each)).toList(),
        null,
        found.size() <= MAX_ORPHANS && store.examinesDomain(domain));
  }

  private boolean maySee(Caller caller, Dependent dependent) {
    return dependent.readers().stream()
        .anyMatch(each -> access.allows(caller, each, dependent.domain(), dependent.resource()));
  }

  private static Capability toDelete(String resource) {
    String[] parts = resource == null ? new String[0] : resource.split("/", -1);
    if (parts.length != 2 || !TO_DELETE.containsKey(parts[0]) || !Identifiers.isValid(parts[1])) {
      throw new ValidationFailedException(
          "resource", "must be a queue, topic, mailbox or collection, such as queues/orders");
    }
    return TO_DELETE.get(parts[0]);
  }

  private static <T> List<T> first(List<T> found) {
    return found.stream().limit(MAX_LISTED).toList();
  }
}
