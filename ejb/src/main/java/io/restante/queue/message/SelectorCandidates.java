package io.restante.queue.message;

import io.restante.engine.body.MessageBody;
import io.restante.engine.selector.MessageFields;
import io.restante.engine.selector.Selector;
import java.util.List;
import java.util.function.BiFunction;

/**
 * The messages that a receive with a selector tries to lease. The search has read them without a
 * lock.
 *
 * @param sequences in the order in which they are to be leased
 * @param selector decides again under the lock. So a sequence that a crash of the database has
 *     given to another message cannot deliver that one
 * @param fields returns the values of a message for the selector
 */
public record SelectorCandidates(
    List<Long> sequences,
    Selector selector,
    BiFunction<QueueMessage, MessageBody, MessageFields> fields) {}
