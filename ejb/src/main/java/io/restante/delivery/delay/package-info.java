/**
 * Delays the publication of events. The events wait as messages of one queue in each domain, so
 * that all kinds of transactions can send them. A task publishes them when they are due.
 */
package io.restante.delivery.delay;
