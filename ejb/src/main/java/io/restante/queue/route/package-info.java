/**
 * Kinds layer. The settings {@code deadLetterQueue} and {@code expiryQueue} of queues and groups:
 * their principals and grants. The package {@code move} does the work.
 */
package io.restante.queue.route;
