package io.restante.record.service;

import io.restante.access.Protection;
import io.restante.engine.resource.ResourceDirectory;
import io.restante.engine.resource.ResourceKind;
import io.restante.record.CollectionAddress;
import io.restante.record.store.CollectionRow;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Caches the id and the protection of each collection by its address. */
@ApplicationScoped
class CollectionDirectory
    extends ResourceDirectory<CollectionAddress, CollectionDirectory.CachedCollection> {
  @Inject private RecordReader reader;

  /** A collection that exists. */
  record CachedCollection(long id, Protection protection) implements ResourceDirectory.Entry {
    static CachedCollection of(CollectionRow row) {
      return new CachedCollection(row.id(), row.protection());
    }
  }

  CollectionDirectory() {
    super(ResourceKind.COLLECTION);
  }

  @Override
  protected Optional<CachedCollection> read(CollectionAddress address) {
    return reader.collection(address).map(CachedCollection::of);
  }

  @Override
  protected Map<CollectionAddress, CachedCollection> read(Collection<Long> ids) {
    return reader.collections(ids).entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, row -> CachedCollection.of(row.getValue())));
  }
}
