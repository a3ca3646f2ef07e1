package io.restante.amqp.link;

/**
 * The state of a link.
 *
 * @param role what the client does: {@code SENDER}, {@code RECEIVER} or {@code COORDINATOR}
 * @param address null if each message names its own, and for a coordinator
 */
public record LinkReport(String role, String address, int credit, int unsettled) {}
