package io.restante.monitoring.gauge;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The gauges of one kind of resource. Beans produce them. The texts are SQL, in which {@code r} is
 * a table with the column {@code domain_id}, and {@code clock.now} is the present time.
 */
public sealed interface GaugedKind {

  /** Returns the word after {@code restante_} in the names of the totals, such as queues. */
  String plural();

  /**
   * A kind with totals, and with gauges for single resources.
   *
   * @param id a unique column with an index
   * @param labels the SQL of each label except the domain
   * @param measures the first one is the size of a resource
   */
  record Named(
      String singular,
      String plural,
      String tables,
      String id,
      Map<String, String> labels,
      List<GaugeDefinition> measures)
      implements GaugedKind {}

  /**
   * A kind with only totals, because its names are confidential.
   *
   * @param totals reads the total of each measure, followed by the number of resources
   */
  record Unnamed(String plural, List<GaugeDefinition> measures, Supplier<double[]> totals)
      implements GaugedKind {}

  /**
   * A kind with the number of resources in each state.
   *
   * @param states the condition of each state
   */
  record ByState(String plural, String tables, Map<String, String> states) implements GaugedKind {
    public static <S extends Enum<S>> ByState of(
        String plural, String tables, S[] states, Function<S, String> condition) {
      return new ByState(
          plural, tables, Stream.of(states).collect(Collectors.toMap(Enum::name, condition)));
    }
  }
}
