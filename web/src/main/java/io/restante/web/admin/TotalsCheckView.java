package io.restante.web.admin;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.restante.engine.consistency.ConsistencyCheck;
import io.restante.engine.consistency.CounterComparison;
import io.restante.engine.consistency.CounterRepair;
import io.restante.engine.consistency.ResourceTotals;
import io.restante.engine.resource.ResourceKind;
import io.restante.record.store.CollectionTotals;
import io.restante.topic.administration.TopicTotals;
import io.restante.topic.group.administration.GroupTotals;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The result of a check of topics, groups or collections.
 *
 * @param checked the number of resources that were compared
 * @param inconsistent resources that accept no writes until they are repaired
 * @param hasMore true if there are more resources to check, with {@code nextCursor}
 */
public record TotalsCheckView(
    long checked, List<Found> inconsistent, String nextCursor, boolean hasMore) {
  static TotalsCheckView of(ResourceKind kind, ConsistencyCheck.Batch<?> batch, String nextCursor) {
    return new TotalsCheckView(
        batch.checked(),
        batch.found().stream().map(found -> Found.of(kind, found)).toList(),
        nextCursor,
        batch.hasMore());
  }

  /** The counters of one of the kinds, for the OpenAPI document. */
  @Schema(
      name = "ResourceTotals",
      oneOf = {TopicTotals.class, GroupTotals.class, CollectionTotals.class})
  public interface Totals {}

  /** The name of a resource, in the field of its kind. */
  public record Name(String topic, String group, String collection) {
    static Name of(ResourceKind kind, String name) {
      return new Name(
          kind == ResourceKind.TOPIC ? name : null,
          kind == ResourceKind.GROUP ? name : null,
          kind == ResourceKind.COLLECTION ? name : null);
    }
  }

  /**
   * A resource whose counters do not match its rows, or did not match when it was marked.
   *
   * @param counted the totals of the rows
   * @param misplaced see {@link CounterComparison}
   */
  @Schema(name = "InconsistentResource")
  public record Found(
      String domain,
      @JsonUnwrapped Name name,
      @Schema(implementation = Totals.class) ResourceTotals<?> counters,
      @Schema(implementation = Totals.class) ResourceTotals<?> counted,
      long misplaced,
      Instant inconsistentSince) {
    static Found of(ResourceKind kind, CounterComparison<?> found) {
      return new Found(
          found.domain(),
          Name.of(kind, found.name()),
          found.counters(),
          found.rows(),
          found.misplaced(),
          found.inconsistentSince());
    }
  }

  /** The counters of a resource before and after a repair. */
  @Schema(name = "RepairedResource")
  public record Repaired(
      String domain,
      @JsonUnwrapped Name name,
      @Schema(implementation = Totals.class) ResourceTotals<?> before,
      @Schema(implementation = Totals.class) ResourceTotals<?> after) {
    static Repaired of(ResourceKind kind, CounterRepair<?> repair) {
      return new Repaired(
          repair.domain(), Name.of(kind, repair.name()), repair.before(), repair.after());
    }
  }
}
