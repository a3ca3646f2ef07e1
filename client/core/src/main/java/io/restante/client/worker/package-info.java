/**
 * Workers pass messages, events and envelopes to a handler of the application, and settle them.
 *
 * <ul>
 *   <li>{@code LeaseWorker} serves a queue or a consumer group.
 *   <li>{@code MailboxWorker} serves a mailbox.
 *   <li>{@code TopicReader} reads a topic without a group.
 * </ul>
 *
 * <p>A worker stores nothing, and holds no lock during a request or a handler. After a crash, the
 * server delivers all unsettled messages again.
 */
package io.restante.client.worker;
