package io.restante.client.session;

import io.restante.mailbox.DiscardStatus;
import java.util.UUID;

/**
 * The result of a discard.
 *
 * @param ackSent whether the server has confirmed the acknowledgement during the call. The status
 *     is final in either case
 */
public record DiscardResult(String sender, UUID id, DiscardStatus status, boolean ackSent) {}
