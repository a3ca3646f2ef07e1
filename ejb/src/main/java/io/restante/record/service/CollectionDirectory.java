package io.restante.record.service;

import io.restante.access.Protection;
import io.restante.record.CollectionAddress;
import io.restante.record.store.CollectionRow;
import io.restante.resource.ResourceDirectory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

@ApplicationScoped
class CollectionDirectory extends ResourceDirectory<CollectionAddress, CollectionDirectory.Known> {
  @Inject private RecordReader reader;

  /** A collection that exists. */
  record Known(long id, Protection protection) implements ResourceDirectory.Entry {
    static Known of(CollectionRow row) {
      return new Known(row.id(), row.protection());
    }
  }

  @Override
  protected Optional<Known> read(CollectionAddress address) {
    return reader.collection(address).map(Known::of);
  }

  @Override
  protected List<Known> read(Collection<Long> ids) {
    return reader.collections(ids).stream().map(Known::of).toList();
  }
}
