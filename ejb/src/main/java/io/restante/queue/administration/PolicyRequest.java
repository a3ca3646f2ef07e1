package io.restante.queue.administration;

import io.restante.queue.QueuePolicy;
import java.util.function.UnaryOperator;

/**
 * The policy that a caller wants for a queue.
 *
 * @param policy returns the new policy for the present one, or for the default
 * @param choosesOrder whether the caller has named {@code ordering} or {@code messageGroups}. The
 *     {@code messageGroups} that JMS has given a new queue then end, unless the caller names them.
 *     So {@code STRICT_PER_KEY} alone orders all messages, whoever has created the queue
 */
public record PolicyRequest(UnaryOperator<QueuePolicy> policy, boolean choosesOrder) {}
