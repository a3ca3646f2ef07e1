/** Administers consumer groups, and runs their maintenance tasks. */
package io.restante.topic.group.administration;
