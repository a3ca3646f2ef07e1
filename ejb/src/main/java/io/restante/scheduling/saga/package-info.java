/**
 * Stores the state of sagas, and sends their undo items and deadline items. {@code SagaRow} has the
 * transitions, {@code SagaCommand} the requests, and {@code DeadlineCommand} the deadlines.
 *
 * <p>A transition locks the mailboxes that it sends to, the saga, and then the topics and queues.
 * The saga and the items are one commit, so a crash leaves all of them or none.
 */
package io.restante.scheduling.saga;
