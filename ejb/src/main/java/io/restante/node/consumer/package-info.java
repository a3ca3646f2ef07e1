/**
 * Lists the consumers of queues and groups. Each node knows its own consumers, and stores them for
 * the others.
 */
package io.restante.node.consumer;
