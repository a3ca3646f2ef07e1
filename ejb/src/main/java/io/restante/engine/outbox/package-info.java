/**
 * The outbox: work that follows a commit. The transaction of a change stores an event, which is
 * carried out after the commit, at least once.
 *
 * <p>{@link io.restante.engine.outbox.OutboxDispatch} publishes events to Artemis. For each type, a
 * subclass of {@link io.restante.engine.outbox.OutboxConsumer} carries them out. If an event fails
 * for good, administrators see a {@link io.restante.engine.outbox.DeadLetterReference}, and a
 * {@link io.restante.engine.outbox.DeadLetterRedriver} can redrive it.
 */
package io.restante.engine.outbox;
