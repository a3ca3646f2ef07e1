/**
 * Runs atomic commands: requests that acknowledge deliveries, change records, and send events,
 * messages and envelopes, all of them or none. They use the commands of the other routes, so no
 * rule is defined twice.
 */
package io.restante.transaction.atomic;
