/**
 * Adapts queues, topics, groups and mailboxes as the targets of producers and the sources of
 * consumers.
 */
package io.restante.protocol.resource;
