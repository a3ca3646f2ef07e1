package io.restante.client.session;

import java.util.UUID;

/**
 * The result of a commit.
 *
 * @param ackSent whether the server has confirmed the acknowledgement during the call. The status
 *     is final in either case
 */
public record CommitResult(String sender, UUID id, CommitStatus status, boolean ackSent) {}
