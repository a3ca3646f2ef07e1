package io.restante.engine.notification;

import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.SqlStatement;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads the {@link ArrivalCounterColumn} of resources. Takes no locks. */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class ArrivalReader {
  /** A resource that was deleted has the highest number, so that its consumers are notified. */
  private static final String DELETED = Long.toString(Long.MAX_VALUE);

  private SqlStatement numbers;

  @PersistenceContext private EntityManager entities;

  @Inject
  void read(@Any Instance<ArrivalCounterColumn> kinds) {
    List<ArrivalCounterColumn> sorted =
        kinds.stream().sorted(Comparator.comparing(ArrivalCounterColumn::kind)).toList();
    numbers =
        new SqlStatement(
            "SELECT k.kind, k.id, COALESCE("
                + join(sorted, "of_%1$s.%4$s, ")
                + DELETED
                + ") FROM JSON_TABLE(?, '$[*]' COLUMNS ("
                + "kind VARCHAR(10) PATH '$[0]', id BIGINT PATH '$[1]')) k"
                + join(
                    sorted,
                    " LEFT JOIN %2$s of_%1$s FORCE INDEX (PRIMARY)"
                        + " ON of_%1$s.%3$s = k.id AND k.kind = '%1$s'"));
  }

  /** Returns the number of each resource, or the highest number if it was deleted. */
  public Map<ResourceId, Long> sequences(Collection<ResourceId> resources) {
    return numbers
        .list(
            entities,
            row -> Map.entry(ResourceKind.valueOf(row.text()).resource(row.number()), row.number()),
            JsonList.of(
                resources,
                (resource, json) ->
                    json.writeStartArray()
                        .write(resource.kind().name())
                        .write(resource.id())
                        .writeEnd()))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private static String join(List<ArrivalCounterColumn> numbers, String part) {
    return numbers.stream()
        .map(
            number ->
                part.formatted(number.kind().name(), number.table(), number.id(), number.column()))
        .collect(Collectors.joining());
  }
}
