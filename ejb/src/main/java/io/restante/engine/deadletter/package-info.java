/**
 * Stores the settings {@code deadLetterQueue} and {@code expiryQueue} of queues and groups, and
 * checks the grants of their principals. This package moves no message.
 */
package io.restante.engine.deadletter;
