/**
 * Models messages, their transitions, and the counters of their queue. Nothing here uses the
 * database.
 */
package io.restante.queue.message;
