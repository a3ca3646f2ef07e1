package io.restante.installation;

import io.restante.access.Caller;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Shows features, and switches them on. A write inserts the row of the feature, an audit record and
 * its stored answer. A crash before the commit leaves nothing. After it, all nodes use the feature.
 */
@Stateless
public class FeatureService {
  @Inject private FeatureStore store;
  @Inject private AccessControl access;
  @Inject private AuditTrail audit;
  @Inject private Clock clock;

  /**
   * @param enabledAt null while the feature is off
   */
  public record FeatureStatus(String name, boolean enabled, Instant enabledAt) {}

  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<FeatureStatus> list(Caller caller) {
    access.requireAdministrator(caller, "feature.list");
    return Stream.of(StorageFeature.values()).map(this::status).toList();
  }

  /**
   * Switches a feature on, for good.
   *
   * @throws NotFoundException if no feature has the name
   * @throws RestanteException UNAVAILABLE if a node runs that could not read its data
   */
  public void enable(Caller caller, String name) {
    access.requireAdministrator(caller, "feature.enable");
    StorageFeature feature =
        Stream.of(StorageFeature.values())
            .filter(each -> each.label().equals(name))
            .findAny()
            .orElseThrow(NotFoundException::new);
    if (store.enable(feature, clock.instant())) {
      audit.record(AuditEntry.of(caller.principalId(), "feature.enable").withDetail(name));
    }
  }

  private FeatureStatus status(StorageFeature feature) {
    Optional<Instant> since = store.enabledAt(feature);
    return new FeatureStatus(feature.label(), since.isPresent(), since.orElse(null));
  }
}
