/**
 * Follows topics for event streams. Takes no locks and writes nothing. Uses the reader of topics.
 */
package io.restante.topic.stream;
