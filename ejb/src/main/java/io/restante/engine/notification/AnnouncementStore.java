package io.restante.engine.notification;

import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.platform.database.SqlStatement;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table {@code announcement}. Each write is one statement that commits by itself, and locks
 * only rows of one announcer. A crash leaves all of it or nothing. Reads take no locks.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class AnnouncementStore {
  /** The rows of an announcer cover at least five seconds. */
  private static final int SLOTS = 256;

  /** Ignores the kinds of later releases. */
  private static final Pattern RESOURCE =
      Pattern.compile(
          Arrays.stream(ResourceKind.values())
              .map(ResourceKind::name)
              .collect(Collectors.joining("|", "\\b(", "):(\\d+)")));

  private static final SqlStatement WRITE =
      new SqlStatement(
          "INSERT INTO announcement (announcer, slot, number, resources) VALUES (?, ?, ?, ?)"
              + " ON DUPLICATE KEY UPDATE number = VALUES(number), resources = VALUES(resources)");

  private static final SqlStatement LAST_NUMBERS =
      new SqlStatement("SELECT announcer, MAX(number) FROM announcement GROUP BY announcer");

  private static final SqlStatement DELETE =
      new SqlStatement("DELETE FROM announcement WHERE announcer = ? AND number <= ?");

  @PersistenceContext private EntityManager entities;

  /** One row. Without resources, it is a heartbeat. */
  public record Announcement(long announcer, long number, List<ResourceId> resources) {}

  public void write(Announcement row) {
    String resources =
        row.resources().stream()
            .map(resource -> resource.kind().name() + ":" + resource.id())
            .collect(Collectors.joining(" "));
    WRITE.execute(entities, row.announcer(), row.number() % SLOTS, row.number(), resources);
  }

  /** Returns the highest number of each announcer. */
  public Map<Long, Long> lastNumbers() {
    return LAST_NUMBERS.list(entities, row -> Map.entry(row.number(), row.number())).stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** Returns the rows of at least one announcer after its given number, in their order. */
  public List<Announcement> after(Map<Long, Long> numbers) {
    return new SqlStatement(
            "SELECT announcer, number, resources FROM announcement FORCE INDEX (announcement_number) WHERE "
                + String.join(
                    " OR ", Collections.nCopies(numbers.size(), "(announcer = ? AND number > ?)"))
                + " ORDER BY announcer, number")
        .list(
            entities,
            row -> new Announcement(row.number(), row.number(), parse(row.text())),
            numbers.entrySet().stream()
                .flatMap(last -> Stream.of(last.getKey(), last.getValue()))
                .toArray());
  }

  public void deleteThrough(long announcer, long number) {
    DELETE.execute(entities, announcer, number);
  }

  private static List<ResourceId> parse(String resources) {
    return RESOURCE
        .matcher(resources)
        .results()
        .map(found -> ResourceKind.valueOf(found.group(1)).resource(Long.parseLong(found.group(2))))
        .toList();
  }
}
