package io.restante.installation;

import io.restante.database.MixedVersions;
import io.restante.database.Row;
import io.restante.database.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.Optional;

/** Table {@code feature}, whose rows are only inserted. */
@ApplicationScoped
public class FeatureStore {
  private static final Sql READ = new Sql("SELECT enabled_at FROM feature WHERE name = ?");
  private static final Sql INSERT =
      new Sql("INSERT IGNORE INTO feature (name, enabled_at) VALUES (?, ?)");

  @PersistenceContext private EntityManager entities;
  @Inject private MixedVersions versions;

  /** Returns true if a feature is on, and each running node can read its data. Takes no lock. */
  public boolean isUsable(Feature feature) {
    return versions.allHave(feature.migration()) && enabledAt(feature).isPresent();
  }

  Optional<Instant> enabledAt(Feature feature) {
    return READ.list(entities, Row::instant, feature.label()).stream().findFirst();
  }

  /** Returns false if the feature was on already. */
  boolean enable(Feature feature, Instant now) {
    return INSERT.execute(entities, feature.label(), now) == 1;
  }
}
