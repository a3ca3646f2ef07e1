/** Kinds layer. The administration of topics, and the tasks that remove old events. */
package io.restante.topic.administration;
