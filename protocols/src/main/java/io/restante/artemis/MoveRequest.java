package io.restante.artemis;

/**
 * Asks a node to move the next messages of a queue of its Artemis.
 *
 * @param queue the core name
 * @param domain null for that of the target's address, which is usually {@code main}
 * @param to null for the queue that the resource adapter uses for this name
 * @param cursor null in the first request of a run
 */
public record MoveRequest(
    String brokerId,
    String queue,
    String domain,
    String to,
    Boolean dryRun,
    Boolean skipFailed,
    String cursor) {}
