package io.restante.access.service;

import io.restante.mailbox.MailboxAddress;
import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Table {@code device}, and the rows of the principals of many devices at once. The row of its
 * principal is the lock of a device.
 *
 * <p>Hibernate would insert entities with generated ids one by one, so the inserts are SQL.
 */
@ApplicationScoped
class DeviceStore {

  private static final SqlStatement LINKS =
      new SqlStatement(
          """
          SELECT d.name, d.principal, d.mailbox_id FROM JSON_TABLE(?, '$[*]' COLUMNS (
            name VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$')) k
          STRAIGHT_JOIN device d FORCE INDEX (PRIMARY) ON d.domain_id = ? AND d.name = k.name
          """);
  private static final SqlStatement ADDRESSES =
      new SqlStatement(
          """
          SELECT d.principal, o.name, d.name
          FROM JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT PATH '$')) k
          STRAIGHT_JOIN device d FORCE INDEX (device_principal) ON d.principal = k.id
          STRAIGHT_JOIN domain o FORCE INDEX (PRIMARY) ON o.id = d.domain_id
          """);
  private static final SqlStatement OF_MAILBOX =
      new SqlStatement("SELECT d.principal FROM device d WHERE d.mailbox_id = ?");
  private static final SqlStatement END_GRANTS =
      new SqlStatement(
          "UPDATE device SET grants_ended = TRUE WHERE mailbox_id = ? AND NOT grants_ended");

  private static final BulkInsert<List<?>> ADD_PRINCIPALS =
      BulkInsert.ofValues("principal", "principal_id name kind subject policy_epoch created_at");
  private static final BulkInsert<List<?>> ADD_GRANTS =
      BulkInsert.ofValues("access_grant", "principal domain capability resource");
  private static final BulkInsert<List<?>> ADD_TOKENS =
      BulkInsert.ofValues(
          "access_token", "token_id principal token_hash label created_at expires_at");
  private static final BulkInsert<List<?>> ADD_LINKS =
      BulkInsert.ofValues("device", "domain_id name principal mailbox_id");

  @PersistenceContext private EntityManager entities;
  @Inject private PrincipalStore principalStore;

  private record Link(String name, long principal, long mailboxId) {}

  Optional<EnrolledDevice> find(long domainId, String name) {
    return Optional.ofNullable(read(domainId, List.of(name), false).get(name));
  }

  /** Returns the devices that exist by their names, and locks their principals by ascending id. */
  Map<String, EnrolledDevice> lock(long domainId, List<String> names) {
    return read(domainId, names, true);
  }

  /** Returns the id of the principal whose enrolment has created a mailbox, or none. */
  List<Long> principalsOf(long mailboxId) {
    return OF_MAILBOX.list(entities, ResultRow::number, mailboxId);
  }

  /** Marks the locked device of a mailbox. Returns false if it was marked before. */
  boolean markGrantsEnded(long mailboxId) {
    return END_GRANTS.execute(entities, mailboxId) > 0;
  }

  /** Returns the states of principals. Those of enrolled devices name their device. */
  List<PrincipalState> states(List<Principal> principals) {
    List<Long> candidates =
        principals.stream()
            .filter(principal -> principal.state().name().startsWith(DeviceAccess.NAME_PREFIX))
            .map(Principal::id)
            .toList();
    Map<Long, MailboxAddress> devices = new HashMap<>();
    if (!candidates.isEmpty()) {
      ADDRESSES
          .list(
              entities,
              row -> Map.entry(row.number(), new MailboxAddress(row.text(), row.text())),
              JsonList.ofIds(candidates))
          .forEach(found -> devices.put(found.getKey(), found.getValue()));
    }
    return principals.stream().map(each -> each.state(devices.get(each.id()))).toList();
  }

  /** Returns those of the names that principals have. */
  Set<String> takenNames(List<String> names) {
    return Set.copyOf(
        select("select p.name from Principal p where p.name in :keys", String.class, names));
  }

  /** Returns those of the subjects that principals have. */
  List<String> takenSubjects(List<String> subjects) {
    return select(
        "select p.subject from Principal p where p.subject in :keys", String.class, subjects);
  }

  /** Inserts devices with their principals and grants. Both maps have their names as keys. */
  Map<String, EnrolledDevice> add(
      long domainId, List<DeviceAccess> devices, Map<String, Long> mailboxIds, Instant now) {
    List<List<?>> principals = new ArrayList<>();
    Map<String, DeviceAccess> byPrincipal = new HashMap<>();
    for (DeviceAccess device : devices) {
      String name = device.principalName();
      byPrincipal.put(name, device);
      principals.add(
          Arrays.asList(
              PrincipalService.newId(),
              name,
              PrincipalKind.DEVICE.name(),
              device.subject(),
              1,
              now));
    }
    ADD_PRINCIPALS.run(entities, principals);

    Map<String, EnrolledDevice> added = new HashMap<>();
    List<List<?>> grants = new ArrayList<>();
    List<List<?>> links = new ArrayList<>();
    String byName = "select p from Principal p where p.name in :keys";
    for (Principal principal : select(byName, Principal.class, byPrincipal.keySet())) {
      DeviceAccess device = byPrincipal.get(principal.state().name());
      long mailboxId = mailboxIds.get(device.name());
      List<Grant> given = DeviceGrants.ofNewDevice(device);
      for (Grant grant : given) {
        grants.add(
            List.of(principal.id(), grant.domain(), grant.capability().text(), grant.resource()));
      }
      links.add(List.of(domainId, device.name(), principal.id(), mailboxId));
      added.put(device.name(), new EnrolledDevice(principal, given, mailboxId));
    }
    ADD_GRANTS.run(entities, grants);
    ADD_LINKS.run(entities, links);
    return added;
  }

  /** Inserts the hashes of tokens. The keys are the ids of the rows of their principals. */
  void addTokens(Map<Long, IssuedToken> tokens, Instant now, Instant end) {
    List<List<?>> rows = new ArrayList<>();
    tokens.forEach(
        (principal, issued) -> {
          byte[] hash = SecretToken.hash(issued.token());
          rows.add(Arrays.asList(issued.tokenId(), principal, hash, "enrolment", now, end));
        });
    ADD_TOKENS.run(entities, rows);
  }

  private Map<String, EnrolledDevice> read(long domainId, List<String> names, boolean locks) {
    Map<Long, Link> links = new TreeMap<>();
    LINKS
        .list(
            entities,
            row -> new Link(row.text(), row.number(), row.number()),
            JsonList.of(names, (name, json) -> json.write(name)),
            domainId)
        .forEach(link -> links.put(link.principal(), link));
    Map<String, EnrolledDevice> found = new HashMap<>();
    if (links.isEmpty()) {
      return found;
    }
    List<Principal> principals =
        locks ? principalStore.lockAll(links.keySet()) : principalStore.readAll(links.keySet());
    Map<Long, List<GrantRecord>> grants = principalStore.grantsOf(principals);
    for (Principal principal : principals) {
      Link link = links.get(principal.id());
      List<Grant> held =
          grants.getOrDefault(principal.id(), List.of()).stream().map(GrantRecord::grant).toList();
      found.put(link.name(), new EnrolledDevice(principal, held, link.mailboxId()));
    }
    return found;
  }

  private <T> List<T> select(String query, Class<T> type, Collection<?> keys) {
    return keys.isEmpty()
        ? List.of()
        : entities.createQuery(query, type).setParameter("keys", keys).getResultList();
  }
}
