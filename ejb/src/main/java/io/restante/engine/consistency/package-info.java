/**
 * Compares the counters of resources with their rows. If they do not match, the resource is
 * inconsistent, and accepts no writes until an administrator repairs it.
 */
package io.restante.engine.consistency;
