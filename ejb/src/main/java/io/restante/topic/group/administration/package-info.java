/** Kinds layer. The administration of consumer groups, and their maintenance tasks. */
package io.restante.topic.group.administration;
