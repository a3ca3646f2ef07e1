package io.restante.transaction.lastresource;

import io.restante.engine.command.prepared.CommitPart;
import io.restante.engine.command.prepared.PreparedParts;
import io.restante.engine.prepared.CommitId;
import io.restante.engine.prepared.PreparedCommit;
import io.restante.engine.prepared.PreparedPartRow;
import io.restante.engine.prepared.PreparedStore;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads each stored {@link PreparedCommit} with its sends and acknowledgements. Runs on any thread,
 * outside the caller's transaction.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class PreparedReader {
  private final Map<ResourceKind, CommitPart.Reader> kinds = new EnumMap<>(ResourceKind.class);

  @Inject private PreparedStore store;

  @Inject
  void find(@Any Instance<CommitPart.Reader> readers) {
    readers.forEach(reader -> kinds.put(reader.kind(), reader));
  }

  public List<PreparedCommit> commits(Instant from, int limit) {
    return store.commits(from, limit);
  }

  public Set<CommitId> pinning(ResourceId source) {
    return store.pinning(source);
  }

  public Set<CommitId> existing(Collection<CommitId> ids) {
    return store.existing(ids);
  }

  /**
   * Returns the parts of a commit, or nothing if it has ended. Those of one resource keep their
   * order.
   */
  public Optional<PreparedParts> parts(CommitId id) {
    List<PreparedPartRow> rows = store.parts(id);
    Map<ResourceId, List<PreparedPartRow>> byResource =
        rows.stream()
            .collect(
                Collectors.groupingBy(
                    PreparedPartRow::resource, LinkedHashMap::new, Collectors.toList()));
    List<CommitPart> parts = new ArrayList<>();
    byResource.forEach(
        (resource, own) -> parts.addAll(kinds.get(resource.kind()).read(resource.id(), own)));
    return rows.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new PreparedParts(id, List.copyOf(byResource.keySet()), parts, rows.size(), 0));
  }
}
