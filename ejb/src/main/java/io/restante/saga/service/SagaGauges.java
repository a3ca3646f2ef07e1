package io.restante.saga.service;

import io.restante.due.service.DueReports;
import io.restante.gauge.GaugedKind;
import io.restante.resource.ResourceKind;
import io.restante.saga.SagaState;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** The gauges of sagas. Their counters are registered at the same time. */
@ApplicationScoped
class SagaGauges {

  @Produces
  GaugedKind gauges(DueReports reports) {
    reports.register(ResourceKind.SAGA, SagaState.TIMED_OUT, SagaState.CANCELLED);
    return GaugedKind.ByState.of(
        "sagas",
        "saga r FORCE INDEX (saga_by_state)",
        SagaState.values(),
        state -> new SagaList(state, null).filter());
  }
}
