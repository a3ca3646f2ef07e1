package io.restante.node;

import io.restante.platform.database.MixedVersions.NodeBuild;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;

/** A node of this database, and the time when it last reported that it runs. */
@Entity
@Table(name = "node")
class Node {
  /** The last migration of the builds that do not report theirs. */
  private static final int UNREPORTED_MIGRATION = 15;

  @Id private String name;

  private String instance;

  @Column(name = "encryption_key")
  private long encryptionKey;

  @Column(name = "seen_at")
  private Instant seenAt;

  private String version;

  @Column(name = "schema_version")
  private Integer schemaVersion;

  @Column(name = "version_instance")
  private String versionInstance;

  @Column(name = "health_instance")
  private String healthInstance;

  @Column(name = "started_at")
  private Instant startedAt;

  @Enumerated(EnumType.STRING)
  private NodeStatus status;

  @Column(name = "node_identifier")
  private String identifier;

  private String checks;

  @Column(name = "checked_at")
  private Instant checkedAt;

  protected Node() {}

  Node(String name) {
    this.name = name;
  }

  boolean isInstance(String other) {
    return other.equals(instance);
  }

  boolean hasIdentifier(String other) {
    return other.equals(identifier);
  }

  NodeBuild build() {
    return instance.equals(versionInstance)
        ? new NodeBuild(name, version, schemaVersion)
        : new NodeBuild(name, "unknown", UNREPORTED_MIGRATION);
  }

  /** Records that the node runs. */
  void seen(ThisNode node, int lastMigration, long key, Instant now) {
    instance = node.instance();
    version = node.version();
    schemaVersion = lastMigration;
    versionInstance = instance;
    identifier = node.identifier();
    encryptionKey = key;
    seenAt = now;
    if (!instance.equals(healthInstance)) {
      healthInstance = instance;
      startedAt = now;
      status = NodeStatus.UNKNOWN;
      checks = null;
    }
  }

  /** Records the health of the node. A report that arrives after its stop has no effect. */
  void report(NodeHealth health) {
    if (status != NodeStatus.STOPPED) {
      status = health.status();
      checks = health.checks();
      checkedAt = health.checkedAt() == null ? checkedAt : health.checkedAt();
    }
  }

  /**
   * Returns the state of the node.
   *
   * @param silentUntil a node that has not reported since this time is silent
   */
  NodeState state(Instant silentUntil) {
    boolean reports = instance.equals(healthInstance);
    NodeStatus last = reports ? status : NodeStatus.UNKNOWN;
    boolean silent = last != NodeStatus.STOPPED && !seenAt.isAfter(silentUntil);
    return new NodeState(
        name,
        build().version(),
        reports ? startedAt : null,
        seenAt,
        new NodeHealth(
            silent ? NodeStatus.SILENT : last, reports && !silent ? checks : null, checkedAt));
  }
}
