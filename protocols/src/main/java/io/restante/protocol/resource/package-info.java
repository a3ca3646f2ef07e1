/** Queues, topics, groups and mailboxes as the targets and sources of links. */
package io.restante.protocol.resource;
