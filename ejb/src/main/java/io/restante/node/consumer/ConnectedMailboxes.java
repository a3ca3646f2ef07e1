package io.restante.node.consumer;

import io.restante.engine.notification.ArrivalNotifier;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.mailbox.store.MailboxStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Counts the mailboxes for which a stream, a long poll or an AMQP link waits on this node. It reads
 * the domain of a mailbox once while its receiver stays, so idle receivers cost no statement.
 */
@ApplicationScoped
class ConnectedMailboxes {
  private static final int BATCH_SIZE = 5_000;

  @Inject private ArrivalNotifier arrivals;
  @Inject private MailboxStore mailboxes;

  /** The domain of each mailbox of the last count. Two counts at a time may both read it. */
  private volatile Map<Long, String> lastDomains = Map.of();

  /** Returns the numbers by the name of the domain. Leaves out domains without any. */
  Map<String, Integer> countByDomain() {
    Map<Long, String> known = lastDomains;
    List<Long> awaited =
        arrivals.awaited(ResourceKind.MAILBOX).stream().map(ResourceId::id).toList();
    Map<Long, String> domains = new HashMap<>();
    awaited.stream().filter(known::containsKey).forEach(id -> domains.put(id, known.get(id)));
    List<Long> added = awaited.stream().filter(id -> !known.containsKey(id)).toList();
    for (int from = 0; from < added.size(); from += BATCH_SIZE) {
      mailboxes
          .entriesByAddress(added.subList(from, Math.min(added.size(), from + BATCH_SIZE)))
          .forEach((address, entry) -> domains.put(entry.id(), address.domain()));
    }
    lastDomains = domains;
    return domains.values().stream()
        .collect(Collectors.toMap(domain -> domain, domain -> 1, Integer::sum));
  }
}
