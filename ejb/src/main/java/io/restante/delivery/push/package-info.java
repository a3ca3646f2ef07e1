/**
 * Pushes: Restante receives the messages of a queue or the events of a group, sends each to an HTTP
 * endpoint, and settles it by the answer. Begin to read at {@code PushWorker}. The package uses
 * queues, groups, the guard of webhooks, and the engine.
 */
package io.restante.delivery.push;
