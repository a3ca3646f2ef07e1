package io.restante.record.service;

import io.restante.access.Protection;
import io.restante.engine.resource.ResourceDirectory;
import io.restante.record.CollectionAddress;
import io.restante.record.store.CollectionRow;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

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

  @Override
  protected Optional<CachedCollection> read(CollectionAddress address) {
    return reader.collection(address).map(CachedCollection::of);
  }

  @Override
  protected List<CachedCollection> read(Collection<Long> ids) {
    return reader.collections(ids).stream().map(CachedCollection::of).toList();
  }
}
