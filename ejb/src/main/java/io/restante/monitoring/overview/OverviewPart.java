package io.restante.monitoring.overview;

/** The part of an overview that one kind of resource contributes. It reads no messages. */
public interface OverviewPart {
  void addTo(OverviewBuilder overview);
}
