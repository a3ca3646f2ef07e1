/** Administers topics, and runs the tasks that remove old events. */
package io.restante.topic.administration;
