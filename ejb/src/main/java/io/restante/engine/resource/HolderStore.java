package io.restante.engine.resource;

import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;
import java.util.UUID;

/**
 * Stores the ids under which a process leases messages for applications on its server, in table
 * {@code lease_holder}. After a crash, the next start finds the leases by these ids. A row is
 * committed before its first lease. Each transaction locks only rows of this table.
 */
@Stateless
public class HolderStore {
  /** The version of a UUID that is made from a name. The id of a principal has another one. */
  private static final int NAME_BASED_UUID = 5;

  /** The holders that stand for the principal {@code ?}. */
  public static final String OF_PRINCIPAL =
      "SELECT h.id FROM lease_holder h WHERE h.principal_id = ?";

  private static final SqlStatement INSERT =
      new SqlStatement(
          "INSERT IGNORE INTO lease_holder (id, principal_id, queue_id, group_id, server,"
              + " node_name, node_instance) VALUES (?, ?, ?, ?, ?, ?, ?)");
  private static final SqlStatement PRINCIPAL =
      new SqlStatement("SELECT h.principal_id FROM lease_holder h WHERE h.id = ?");
  private static final SqlStatement EARLIER =
      new SqlStatement(
          "SELECT h.id, h.principal_id, h.queue_id, h.group_id FROM lease_holder h"
              + " WHERE h.server = ? AND h.node_instance <> ?");
  private static final SqlStatement DELETE =
      new SqlStatement("DELETE FROM lease_holder WHERE id = ?");
  private static final SqlStatement FORGOTTEN =
      new SqlStatement(
          "SELECT h.id FROM lease_holder h WHERE h.node_name NOT IN (SELECT n.name FROM node n)"
              + " LIMIT 500");

  @PersistenceContext private EntityManager entities;

  /** A holder of the leases of one principal in one source: a queue or a group. */
  public record Holder(String id, String principalId, Long queueId, Long groupId) {}

  /**
   * One run of a node.
   *
   * @param server the same for all runs on one server, of which only one can be alive
   */
  public record NodeRun(byte[] server, String node, String instance) {}

  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public void add(Holder holder, NodeRun run) {
    INSERT.execute(
        entities,
        holder.id(),
        holder.principalId(),
        holder.queueId(),
        holder.groupId(),
        run.server(),
        run.node(),
        run.instance());
  }

  /** Returns the principal for the holder of a lease, which usually is that principal itself. */
  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public String principalOf(String holder) {
    return UUID.fromString(holder).version() == NAME_BASED_UUID
        ? PRINCIPAL.list(entities, ResultRow::text, holder).stream().findAny().orElse(holder)
        : holder;
  }

  /** Returns the holders of the earlier runs on the same server. Takes no lock. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<Holder> before(NodeRun run) {
    return EARLIER.list(
        entities,
        row -> new Holder(row.text(), row.text(), row.numberOrNull(), row.numberOrNull()),
        run.server(),
        run.instance());
  }

  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public void delete(Holder holder) {
    DELETE.execute(entities, holder.id());
  }

  /** Deletes holders of nodes that have not run for a day. */
  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public void deleteForgotten() {
    FORGOTTEN.list(entities, ResultRow::text).forEach(id -> DELETE.execute(entities, id));
  }
}
