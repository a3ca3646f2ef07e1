package io.restante.engine.resource;

/** The state of a resource, and its last used sequence at the same moment. */
public record SequencedState<T>(T state, long lastSequence) {}
