package io.restante.access.service;

import io.restante.access.Capability;
import io.restante.identifier.Address;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the grants with exactly the name of a resource that stay after its deletion, and so open a
 * later resource with this name. Takes no lock.
 */
@ApplicationScoped
public class KeptGrants {
  private static final int MAX_LISTED = 100;

  /** Leaves out the grants that {@link GrantRevocation#endWithMailbox} removes. */
  private static final SqlStatement NAMING =
      SqlStatement.numbered(
          """
          SELECT p.principal_id, p.name, g.capability
          FROM access_grant g FORCE INDEX (access_grant_resource)
          STRAIGHT_JOIN principal p ON p.id = g.principal AND p.disabled_at IS NULL
          WHERE g.domain IN (?1, '*') AND g.resource = ?2
            AND NOT (g.capability IN (?3, ?4) AND EXISTS (
              SELECT 1 FROM device v JOIN domain d ON d.id = v.domain_id
              WHERE v.principal = p.id AND NOT v.grants_ended AND d.name = g.domain
                AND CONCAT('mailboxes/', v.name) = g.resource))
          LIMIT ?5
          """);

  @PersistenceContext private EntityManager entities;

  /** A grant that stays, with the name of its principal. */
  public record KeptGrant(String principalId, String name, String capability) {}

  /** Returns up to {@code limit} grants. Checks no grant of the caller. */
  public List<KeptGrant> of(String domain, String resource, int limit) {
    return NAMING.list(
        entities,
        row -> new KeptGrant(row.text(), row.text(), row.text()),
        domain,
        resource,
        Capability.MAILBOX_RECEIVE.text(),
        Capability.MAILBOX_SUBMIT.text(),
        limit);
  }

  /** Describes the grants for the audit of a deletion. */
  public List<String> describe(Address deleted) {
    List<String> lines = new ArrayList<>();
    for (KeptGrant grant : of(deleted.domain(), deleted.resource(), MAX_LISTED + 1)) {
      lines.add(
          lines.size() == MAX_LISTED
              ? "kept further grants"
              : "kept %s=%s of principals/%s"
                  .formatted(grant.capability(), deleted.resource(), grant.principalId()));
    }
    return lines;
  }
}
