package io.restante.engine.consistency;

/** The counters of a resource before and after a repair. */
public record CounterRepair<F extends ResourceTotals<F>>(
    String domain, String name, F before, F after) {}
