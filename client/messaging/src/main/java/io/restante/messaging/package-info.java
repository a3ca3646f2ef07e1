/**
 * The connector for MicroProfile Reactive Messaging. An incoming channel is a worker. An outgoing
 * channel sends to the server or to the outbox.
 *
 * <p>This package uses only the client and standard APIs, and stores nothing itself.
 */
package io.restante.messaging;
