package io.restante.bench.atomic;

/** The queues of a worker, and the record that it replaces for each delivery. */
record Assignment(String input, String output, String collection, String key) {}
