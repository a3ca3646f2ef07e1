/** Reads and writes the tables of topics and events, and encrypts events. */
package io.restante.topic.store;
