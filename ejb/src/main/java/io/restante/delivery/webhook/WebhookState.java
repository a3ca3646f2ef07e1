package io.restante.delivery.webhook;

import java.time.Instant;

/**
 * A registered webhook, without its secret.
 *
 * @param succeededAt the approximate time of the last successful call, or null
 * @param failedAt the time of the last failed call, or null
 * @param failingSince the time of the first failure since the last success, or null if the last
 *     call succeeded
 * @param lastError the code of the last failure, or null
 */
public record WebhookState(
    String url,
    int delaySeconds,
    boolean wakeWhenNearlyFull,
    Instant createdAt,
    Instant succeededAt,
    Instant failedAt,
    Instant failingSince,
    String lastError,
    String etag) {}
