package io.restante.monitoring.gauge;

import io.micrometer.core.instrument.Tags;
import io.restante.monitoring.gauge.GaugeReader.ResourceValues;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The published gauges of one kind of resource. One thread at a time refreshes them. */
final class KindGauges {
  /** The resources whose numbers are in memory at one time. */
  private static final int PAGE_SIZE = 5_000;

  private final GaugedKind kind;
  private final MeterFactory meters;
  private final GaugeReader reader;
  private final Map<String, LabelledGauge> gauges = new HashMap<>();

  KindGauges(GaugedKind kind, MeterFactory meters, GaugeReader reader) {
    this.kind = kind;
    this.meters = meters;
    this.reader = reader;
  }

  void refresh() {
    if (kind instanceof GaugedKind.Named named) {
      refreshNamed(named);
    } else if (kind instanceof GaugedKind.Unnamed unnamed) {
      refreshUnnamed(unnamed);
    } else {
      refreshStates((GaugedKind.ByState) kind);
    }
  }

  private void refreshNamed(GaugedKind.Named named) {
    List<GaugeDefinition> measures = named.measures();
    List<TopResources> leaders =
        IntStream.range(0, measures.size()).mapToObj(TopResources::new).toList();
    double[] totals = new double[measures.size()];
    long count = 0;
    List<ResourceValues> page = List.of();
    do {
      page = reader.page(named, page.isEmpty() ? 0 : page.get(page.size() - 1).id(), PAGE_SIZE);
      count += page.size();
      for (ResourceValues resource : page) {
        for (int i = 0; i < totals.length; i++) {
          leaders.get(i).offer(resource);
          double value = resource.values()[i];
          totals[i] = Double.isNaN(value) ? totals[i] : measures.get(i).combine(totals[i], value);
        }
      }
    } while (page.size() == PAGE_SIZE);
    number().set((double) count);
    for (int i = 0; i < totals.length; i++) {
      GaugeDefinition measure = measures.get(i);
      total(measure).set(totals[i]);
      gauge(named.singular() + "_" + measure.name(), measure.help()).set(leaders.get(i).values());
    }
  }

  private void refreshUnnamed(GaugedKind.Unnamed unnamed) {
    List<GaugeDefinition> measures = unnamed.measures();
    double[] totals = unnamed.totals().get();
    number().set(totals[totals.length - 1]);
    for (int i = 0; i < totals.length - 1; i++) {
      total(measures.get(i)).set(totals[i]);
    }
  }

  private void refreshStates(GaugedKind.ByState byState) {
    List<String> states = List.copyOf(byState.states().keySet());
    double[] counts =
        reader.totals(
            byState.tables(),
            states.stream().map(byState.states()::get).map(KindGauges::counting).toList());
    Map<Tags, Double> values = new HashMap<>();
    for (int i = 0; i < counts.length; i++) {
      values.put(Tags.of("state", states.get(i)), counts[i]);
    }
    number().set(values);
  }

  private static GaugeDefinition counting(String condition) {
    return GaugeDefinition.sum("", "", condition);
  }

  private LabelledGauge number() {
    return gauge(kind.plural(), "Number of " + kind.plural());
  }

  private LabelledGauge total(GaugeDefinition measure) {
    return gauge(
        kind.plural() + "_" + measure.name(),
        measure.help() + (measure.adds() ? ". Sum of all " : ". Maximum of all ") + kind.plural());
  }

  private LabelledGauge gauge(String name, String help) {
    return gauges.computeIfAbsent(
        name, key -> new LabelledGauge(meters, new MetricDefinition("restante_" + name, help)));
  }
}
