package io.restante.installation;

import io.restante.platform.database.MixedVersions;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.Optional;

/**
 * Stores which {@link StorageFeature} flags are on, in table {@code feature}. Its rows are only
 * inserted.
 */
@ApplicationScoped
public class FeatureStore {
  private static final SqlStatement READ =
      new SqlStatement("SELECT enabled_at FROM feature WHERE name = ?");
  private static final SqlStatement INSERT =
      new SqlStatement("INSERT IGNORE INTO feature (name, enabled_at) VALUES (?, ?)");

  @PersistenceContext private EntityManager entities;
  @Inject private MixedVersions versions;

  /** Returns true if a feature is on, and each running node can read its data. Takes no lock. */
  public boolean isUsable(StorageFeature feature) {
    return versions.allHave(feature.migration()) && enabledAt(feature).isPresent();
  }

  Optional<Instant> enabledAt(StorageFeature feature) {
    return READ.list(entities, ResultRow::instant, feature.label()).stream().findFirst();
  }

  /** Returns false if the feature was on already. */
  boolean enable(StorageFeature feature, Instant now) {
    return INSERT.execute(entities, feature.label(), now) == 1;
  }
}
