package io.restante.saga;

import io.restante.due.SendRefusal;
import java.time.Instant;

/**
 * A saga without its content.
 *
 * @param saga its name
 * @param revision a number that rises with each transition
 * @param state its state
 * @param changedAt the time of the last transition
 * @param refusal why its deadline has passed without an effect so far, or null
 */
public record SagaStatus(
    String saga, long revision, SagaState state, Instant changedAt, SendRefusal refusal) {}
