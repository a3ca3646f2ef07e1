package io.restante.node;

import io.restante.database.MixedVersions.NodeBuild;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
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

  protected Node() {}

  Node(String name) {
    this.name = name;
  }

  boolean isInstance(String other) {
    return other.equals(instance);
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
    encryptionKey = key;
    seenAt = now;
  }
}
