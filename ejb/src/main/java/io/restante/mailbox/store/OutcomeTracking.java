package io.restante.mailbox.store;

import io.restante.mailbox.Acknowledgements;

/**
 * Marks an envelope that was submitted while its mailbox had {@link Acknowledgements#OUTCOME}. The
 * mark stays if the setting changes.
 *
 * @param reportTo the id of the queue that gets the report, or null
 * @param replaceKey the key by which the sender can replace the envelope, or null
 */
public record OutcomeTracking(Long reportTo, String replaceKey) {}
