package io.restante.node;

import io.restante.platform.database.MixedVersions;
import io.restante.platform.database.MixedVersions.NodeBuild;
import io.restante.platform.database.entity.EntityLookup;
import io.restante.platform.database.migration.SchemaMigration;
import io.restante.platform.keys.KeyRing;
import io.restante.platform.time.ExpiryClock;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Table {@code node}, in which the nodes of one database find each other.
 *
 * <p>A node locks only its own row. The row remains when the node stops, and its next start takes
 * it over. Rows that no node takes over are deleted after a day.
 */
@Stateless
public class NodeRegistry {
  static final Duration HEARTBEAT_TIMEOUT = MixedVersions.NODE_TIMEOUT;
  private static final Duration ROW_RETENTION = Duration.ofDays(1);

  @PersistenceContext private EntityManager entities;
  @Inject private ThisNode node;
  @Inject private SchemaMigration schema;
  @Inject private KeyRing keys;
  @Inject private Clock clock;
  @Inject private ExpiryClock expiryClock;

  /**
   * What a report has found about the other nodes.
   *
   * @param conflicts a sentence for each conflict of names or keys
   * @param sameIdentifier a running node that has the node identifier of this one
   */
  public record Report(List<String> conflicts, Optional<String> sameIdentifier) {}

  /**
   * Records that this node runs, and on which database server.
   *
   * @param first whether this is the first report since the start, which may find the row of an
   *     earlier run
   */
  public Report report(boolean first) {
    Instant now = clock.instant();
    List<String> conflicts = new ArrayList<>();
    Optional<String> sameIdentifier = otherWithIdentifier(now);
    Node row = EntityLookup.lock(entities, Node.class, node.name());
    if (row == null) {
      row = new Node(node.name());
      row.seen(node, schema.lastMigration(), keys.primaryEncryptionKey(), now);
      entities.persist(row);
    } else {
      if (!first && !row.isInstance(node.instance())) {
        conflicts.add(
            "Another running node is also named %s. Set a different %s on each node."
                .formatted(node.name(), node.nameSetting()));
        if (row.hasIdentifier(node.identifier())) {
          sameIdentifier = Optional.of(node.name());
        }
      }
      row.seen(node, schema.lastMigration(), keys.primaryEncryptionKey(), now);
    }
    entities.flush();
    ServerMarks.write(entities, node.name());
    for (String other : withUnknownKeys(now)) {
      conflicts.add(
          ("The node %s encrypts with a key that this node does not have. Give all nodes the same"
                  + " key file.")
              .formatted(other));
    }
    return new Report(conflicts, sameIdentifier);
  }

  /** Returns the nodes that have reported in the last 30 s, and lack a migration of this build. */
  public List<NodeBuild> earlierBuilds() {
    return entities
        .createQuery("select n from Node n where n.seenAt > :since order by n.name", Node.class)
        .setParameter("since", clock.instant().minus(HEARTBEAT_TIMEOUT))
        .getResultList()
        .stream()
        .map(Node::build)
        .filter(build -> build.lastMigration() < schema.lastMigration())
        .toList();
  }

  /** Records the health of this node, unless another run has taken over its row. */
  public void report(NodeHealth health) {
    Node row = EntityLookup.lock(entities, Node.class, node.name());
    if (row != null && row.isInstance(node.instance())) {
      row.report(health);
    }
  }

  /** Returns all nodes that have run within the last day, by name. Takes no lock. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<NodeState> all() {
    Instant silentUntil = clock.instant().minus(HEARTBEAT_TIMEOUT);
    return entities
        .createQuery("select n from Node n order by n.name", Node.class)
        .getResultList()
        .stream()
        .map(row -> row.state(silentUntil))
        .toList();
  }

  /** Deletes the rows of nodes that have not run for a day. */
  public void forgetOthers() {
    entities
        .createQuery("delete from Node n where n.seenAt < :until")
        .setParameter("until", expiryClock.deletionTime().minus(ROW_RETENTION))
        .executeUpdate();
  }

  private Optional<String> otherWithIdentifier(Instant now) {
    return entities
        .createQuery(
            "select n.name from Node n where n.seenAt > :since and n.identifier = :identifier"
                + " and n.name <> :name and (n.status is null or n.status <> :stopped)"
                + " order by n.name",
            String.class)
        .setParameter("since", now.minus(HEARTBEAT_TIMEOUT))
        .setParameter("identifier", node.identifier())
        .setParameter("name", node.name())
        .setParameter("stopped", NodeStatus.STOPPED)
        .getResultList()
        .stream()
        .findFirst();
  }

  private List<String> withUnknownKeys(Instant now) {
    return entities
        .createQuery(
            "select n.name from Node n where n.seenAt > :since and n.encryptionKey not in :known"
                + " order by n.name",
            String.class)
        .setParameter("since", now.minus(HEARTBEAT_TIMEOUT))
        .setParameter("known", keys.encryptionKeys())
        .getResultList();
  }
}
