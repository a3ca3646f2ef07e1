/** Finds the settings that fail if a resource is deleted, or if a principal is disabled. */
package io.restante.monitoring.dependent;
