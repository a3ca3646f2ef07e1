package io.restante.node;

import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Clock;
import java.util.List;

/**
 * Keeps AMQP client ids unique across nodes. The table {@code amqp_client} has the node and the
 * connection that hold each id. A row counts while its node runs, so the ids of a dead node are
 * free after 30 seconds.
 *
 * <p>Each transaction locks only rows of this table. If two nodes insert the same id, the second
 * transaction fails with a duplicate key, and its retry finds the row.
 */
@Stateless
public class ClientClaims {

  private static final SqlStatement LOCK =
      new SqlStatement(
          "SELECT c.node_instance FROM amqp_client c WHERE c.client_hash = ? FOR UPDATE");
  private static final SqlStatement RUNNING =
      new SqlStatement(
          "SELECT n.instance FROM node n WHERE n.instance = ? AND n.seen_at > ?"
              + " AND NOT n.status <=> 'STOPPED'");
  private static final SqlStatement INSERT =
      new SqlStatement(
          "INSERT INTO amqp_client (node_instance, connection_id, client_hash) VALUES (?, ?, ?)");
  private static final SqlStatement TAKE_OVER =
      new SqlStatement(
          "UPDATE amqp_client SET node_instance = ?, connection_id = ? WHERE client_hash = ?");
  private static final SqlStatement DELETE =
      new SqlStatement("DELETE FROM amqp_client WHERE client_hash = ? AND connection_id = ?");
  private static final SqlStatement OWN_OR_FORGOTTEN =
      new SqlStatement(
          "SELECT c.client_hash, c.connection_id FROM amqp_client c WHERE c.node_instance = ?"
              + " OR c.node_instance NOT IN (SELECT n.instance FROM node n)");

  @PersistenceContext private EntityManager entities;
  @Inject private ThisNode node;
  @Inject private Clock clock;

  /** The claim of a connection on the hash of a client id. */
  public record Claim(byte[] clientHash, String connectionId) {}

  /**
   * Stores a claim. Returns false if another running node has the id. The caller knows the
   * connections of this node, so a row of this node is replaced.
   */
  public boolean store(Claim claim) {
    List<String> holders = LOCK.list(entities, ResultRow::text, (Object) claim.clientHash());
    if (holders.stream().anyMatch(holder -> !holder.equals(node.instance()) && isRunning(holder))) {
      return false;
    }
    (holders.isEmpty() ? INSERT : TAKE_OVER)
        .execute(entities, node.instance(), claim.connectionId(), claim.clientHash());
    return true;
  }

  public void delete(Claim claim) {
    DELETE.execute(entities, claim.clientHash(), claim.connectionId());
  }

  /** Returns the claims of this node, and those of earlier runs of any node. Takes no lock. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<Claim> ownOrForgotten() {
    return OWN_OR_FORGOTTEN.list(
        entities, row -> new Claim(row.bytes(), row.text()), node.instance());
  }

  private boolean isRunning(String instance) {
    return !RUNNING
        .list(
            entities,
            ResultRow::text,
            instance,
            clock.instant().minus(NodeRegistry.HEARTBEAT_TIMEOUT))
        .isEmpty();
  }
}
