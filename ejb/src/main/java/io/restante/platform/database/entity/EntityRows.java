package io.restante.platform.database.entity;

import jakarta.persistence.Column;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.EntityManager;
import jakarta.persistence.FlushModeType;
import jakarta.persistence.Query;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.hibernate.Session;

/**
 * Persists and reads the immutable entities of a hot table. No entity stays in the persistence
 * context, because SQL deletes and changes these rows, and because each flush would check them.
 */
public record EntityRows<T>(Class<T> type) {

  /** Returns the names of the mapped columns. Each field must name its column. */
  public List<String> columns() {
    return columnsOf(type).toList();
  }

  /** Inserts the entities with one flush, and locks their rows in the order of the collection. */
  public void persist(EntityManager entities, Collection<T> rows) {
    if (!rows.isEmpty()) {
      EntityManager context = contextOf(entities);
      rows.forEach(context::persist);
      context.flush();
      rows.forEach(context::detach);
    }
  }

  /**
   * Returns the entities of a native query that selects all {@link #columns}. A row of an outer
   * join without a match is null. Flushes nothing.
   */
  @SuppressWarnings("unchecked")
  public List<T> list(EntityManager entities, String sql, Object... parameters) {
    EntityManager context = contextOf(entities);
    Query query = context.createNativeQuery(sql, type).setFlushMode(FlushModeType.COMMIT);
    for (int i = 0; i < parameters.length; i++) {
      query.setParameter(i + 1, parameters[i]);
    }
    List<T> rows = query.getResultList();
    rows.stream().filter(Objects::nonNull).forEach(context::detach);
    return rows;
  }

  /** The container's entity manager would look for the transaction again for each entity. */
  private static EntityManager contextOf(EntityManager entities) {
    return entities.unwrap(Session.class);
  }

  private static Stream<String> columnsOf(Class<?> mapped) {
    return Stream.of(mapped.getDeclaredFields()).flatMap(EntityRows::columnsOf);
  }

  private static Stream<String> columnsOf(Field field) {
    return field.isAnnotationPresent(EmbeddedId.class)
        ? columnsOf(field.getType())
        : Stream.ofNullable(field.getAnnotation(Column.class)).map(Column::name);
  }
}
