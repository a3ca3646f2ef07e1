/**
 * Offers queues to applications on the server, as a session bean on top of the other queue
 * packages.
 */
package io.restante.queue.bean;
