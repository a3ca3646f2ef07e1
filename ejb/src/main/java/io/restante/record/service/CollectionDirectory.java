package io.restante.record.service;

import io.restante.record.CollectionAddress;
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
  record Known(long id) implements ResourceDirectory.Entry {}

  @Override
  protected Optional<Known> read(CollectionAddress address) {
    return reader.collection(address).map(collection -> new Known(collection.id()));
  }

  @Override
  protected List<Known> read(Collection<Long> ids) {
    return reader.existing(ids).stream().map(Known::new).toList();
  }
}
