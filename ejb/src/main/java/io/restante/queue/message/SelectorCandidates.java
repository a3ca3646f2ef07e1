package io.restante.queue.message;

import io.restante.engine.body.MessageBody;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * The messages that a receive with a selector tries to lease. The search has read them without a
 * lock.
 *
 * @param sequences in the order in which they are to be leased
 * @param matches decides again under the lock. So a sequence that a crash of the database has given
 *     to another message cannot deliver that one
 */
public record SelectorCandidates(
    List<Long> sequences, BiPredicate<QueueMessage, MessageBody> matches) {}
