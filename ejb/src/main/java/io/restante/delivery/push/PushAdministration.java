package io.restante.delivery.push;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.delivery.webhook.WebhookUrl;
import io.restante.engine.resource.DomainService;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.UpsertResult;
import io.restante.error.NotFoundException;
import io.restante.identifier.Address;
import io.restante.identifier.Identifiers;
import io.restante.platform.keys.KeyRing;
import io.restante.platform.list.ListChunks;
import io.restante.platform.precondition.Precondition;
import io.restante.queue.QueueAddress;
import io.restante.queue.deadletter.QueueDeadLetterGuard;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Sets, shows and deletes pushes. A change locks the counters of the queue or group, and then the
 * push. It commits together with its audit entry. Each address is that of a queue or of a group.
 */
@Stateless
public class PushAdministration {
  private static final int MAX_LISTED = 100;

  @Inject private PushStore store;
  @Inject private PushSourceFactory sources;
  @Inject private PushClient client;
  @Inject private AccessControl access;
  @Inject private QueueDeadLetterGuard deadLetterGuard;
  @Inject private DomainService domains;
  @Inject private AuditTrail audit;
  @Inject private KeyRing keys;
  @Inject private Clock clock;

  /** The first pushes by their resources, and the number of all. */
  public record PushList(List<PushState> pushes, long total) {}

  /** Requires the grants to read or delete a push. */
  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public void requireManager(Caller caller, Address address) {
    sources.of(address).requireManager(caller);
  }

  /** Requires the grants to set a push. */
  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public void requireSetter(Caller caller, Address address) {
    requireManager(caller, address);
    sources.of(address).requireConsumer(caller);
  }

  /**
   * Requires that the URL may be called. Holds no transaction, because it waits for the name
   * service. The caller has checked the grants.
   *
   * @throws io.restante.error.RestanteException WEBHOOK_REFUSED if the host is not allowed or
   *     unknown
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public void requireAllowed(PushRequest wanted) {
    client.requireAllowed(WebhookUrl.parse(wanted.url()));
  }

  /**
   * Creates or replaces a push. A message that is leased after the commit gets the new settings.
   */
  public UpsertResult<PushState> put(
      Caller caller, Address address, PushRequest wanted, Precondition precondition) {
    requireSetter(caller, address);
    ResourceId source = sources.of(address).lock();
    Optional<Push> present = lock(source, precondition);
    Push push = present.orElseGet(() -> new Push(source, clock.instant()));
    Optional<Push.Audited> before = present.map(earlier -> earlier.audited(keys));
    Optional<PushSecret> secret = push.replace(wanted, caller, keys, clock.instant());
    if (present.isEmpty()) {
      store.add(push);
    }
    audit.record(
        AuditEntry.of(caller.principalId(), "push.set")
            .on(address)
            .withChanges(before.orElse(push.audited(keys)), push.audited(keys))
            .withDetail(
                "to "
                    + WebhookUrl.parse(wanted.url())
                    + (secret.isPresent() ? ", new secret" : "")
                    + (wanted.secret() == null ? "" : ", given secret")));
    return new UpsertResult<>(
        push.state(address, keys, secret.map(PushSecret::text).orElse(null)), present.isEmpty());
  }

  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public PushState get(Caller caller, Address address) {
    requireManager(caller, address);
    return state(store.of(sources.of(address).find()).orElseThrow(() -> none(address)));
  }

  /** Lists the pushes that the caller may manage, if their resources have a prefix. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public PushList list(Caller caller, String domain, String prefix) {
    Identifiers.require("domain", domain);
    // Refuses a caller without any grant in the domain, and then a domain that does not exist.
    access.patterns(caller, List.of(Capability.QUEUE_MANAGE), domain, "pushes");
    domains.requireId(domain);
    NavigableMap<String, StoredPush> first = new TreeMap<>();
    LongAdder total = new LongAdder();
    ListChunks.Table<StoredPush> ofDomain = (after, limit) -> store.in(domain, after, limit);
    ListChunks.read(ofDomain, push -> push.row().id())
        .filter(push -> push.source().resource().startsWith(prefix))
        .filter(push -> sources.of(push.source()).mayManage(caller))
        .forEach(
            push -> {
              total.increment();
              first.put(push.source().resource(), push);
              if (first.size() > MAX_LISTED) {
                first.pollLastEntry();
              }
            });
    return new PushList(first.values().stream().map(this::state).toList(), total.sum());
  }

  /** Deletes a push. Calls that run are completed. */
  public void delete(Caller caller, Address address, Precondition precondition) {
    requireManager(caller, address);
    Push push = lock(sources.of(address).lock(), precondition).orElseThrow(() -> none(address));
    if (address instanceof QueueAddress queue) {
      deadLetterGuard.requireForDelay(caller, queue, "The deletion of the push");
    }
    store.delete(push);
    audit.record(AuditEntry.of(caller.principalId(), "push.delete").on(address));
  }

  private Optional<Push> lock(ResourceId source, Precondition precondition) {
    Optional<Push> present = store.lockOf(source);
    precondition.require("push", () -> present.map(Push::etag));
    return present;
  }

  private PushState state(StoredPush push) {
    return push.row().state(push.source(), keys, null);
  }

  private static NotFoundException none(Address source) {
    return NotFoundException.without(source instanceof QueueAddress ? "queue" : "group", "push");
  }
}
