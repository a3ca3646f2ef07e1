package io.restante.record.service;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.Protection;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.engine.body.ProtectedContent;
import io.restante.engine.resource.ContentDeletion;
import io.restante.engine.resource.DomainService;
import io.restante.engine.resource.NameRange;
import io.restante.engine.resource.RetiredSequenceStore;
import io.restante.engine.resource.UpsertResult;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.platform.precondition.Precondition;
import io.restante.record.CollectionAddress;
import io.restante.record.store.CollectionRow;
import io.restante.record.store.CollectionSettings;
import io.restante.record.store.CollectionStore;
import io.restante.record.store.CollectionTotals;
import io.restante.record.store.RecordKey;
import io.restante.record.store.RecordStore;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The administration of collections. Each change locks the collection, and is one commit with its
 * audit record. If two requests create the same collection at once, the second one violates the
 * unique name. It is repeated, and finds the collection.
 */
@Stateless
public class CollectionAdministration {
  @Inject private CollectionStore store;
  @Inject private RecordStore records;
  @Inject private RetiredSequenceStore retired;
  @Inject private CollectionDirectory directory;
  @Inject private DomainService domains;
  @Inject private AccessControl access;
  @Inject private ProtectedContent protectedContent;
  @Inject private AuditTrail audit;
  @Inject private Clock clock;

  /**
   * Creates or changes a collection.
   *
   * @param settings returns the new settings for the present ones, or for the default
   * @param protection null to keep the present one
   */
  public UpsertResult<CollectionRow> put(
      Caller caller,
      CollectionAddress address,
      UnaryOperator<CollectionSettings> settings,
      Protection protection,
      Precondition precondition) {
    require(caller, Capability.RECORD_MANAGE, address);
    Optional<CollectionRow> present = lock(address, precondition);
    Protection before = present.map(CollectionRow::protection).orElse(Protection.NONE);
    Protection after = protectedContent.change(caller, address, before, protection);
    if (!after.headers().isEmpty()) {
      throw new ValidationFailedException(
          "protected.headers", "must be empty, because records have no headers");
    }
    if (present.isPresent()) {
      present.get().requireConsistent();
      store.change(present.get().id(), settings.apply(present.get().settings()), after);
      directory.changed(present.get().id());
    } else {
      Identifiers.requireNewName("collection", address.collection());
      store.add(
          domains.requireId(address.domain()),
          address.collection(),
          settings.apply(CollectionSettings.DEFAULT),
          after,
          clock.instant());
      retired
          .lock(List.of(address))
          .values()
          .forEach(last -> store.continueAfter(store.find(address).orElseThrow().id(), last));
      directory.forget(address);
    }
    CollectionRow stored = store.find(address).orElseThrow();
    audit.record(
        entry(caller, present.isPresent() ? "collection.change" : "collection.create", address)
            .withDetail(ProtectedContent.describe(before, after))
            .withChanges(present.orElse(stored).settings(), stored.settings())
            .withChange("protected", before, after));
    return new UpsertResult<>(stored, present.isEmpty());
  }

  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public CollectionRow get(Caller caller, CollectionAddress address) {
    require(caller, Capability.RECORD_MANAGE, address);
    return store.find(address).orElseThrow(NotFoundException::new);
  }

  /** Deletes a collection. */
  public void delete(Caller caller, CollectionAddress address, ContentDeletion deletion) {
    boolean force = deletion.force();
    require(caller, force ? Capability.ADMIN : Capability.RECORD_MANAGE, address);
    CollectionRow collection =
        lock(address, deletion.precondition()).orElseThrow(NotFoundException::new);
    if (!force) {
      requireEmpty(collection);
    }
    CollectionTotals last = collection.totals();
    deletion.requireNoNewer("revisions", through -> last.nextRevision() - 1 > through);
    String removed = "records %d (%d bytes)".formatted(last.recordCount(), last.recordBytes());
    retired.retire(address, last.nextRevision() - 1);
    store.delete(collection.id());
    directory.changed(collection.id());
    audit.record(
        entry(caller, force ? "collection.delete.force" : "collection.delete", address)
            .withDetail(force ? removed : null));
  }

  /** Reads the rows, because the counters include expired records. */
  private void requireEmpty(CollectionRow collection) {
    collection.requireConsistent();
    if (!records.page(new RecordKey(collection.id(), ""), NameRange.ALL, 1).isEmpty()) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          "The collection has records. Delete them, or delete the collection with force=true.");
    }
  }

  private Optional<CollectionRow> lock(CollectionAddress address, Precondition precondition) {
    Optional<CollectionRow> present = store.find(address).flatMap(found -> store.lock(found.id()));
    precondition.require("collection", () -> present.map(CollectionRow::etag));
    return present;
  }

  private void require(Caller caller, Capability wanted, CollectionAddress address) {
    access.require(caller, wanted, address);
  }

  private static AuditEntry entry(Caller caller, String action, CollectionAddress address) {
    return AuditEntry.of(caller.principalId(), action).on(address);
  }
}
