package io.restante.amqp.connection;

import io.restante.amqp.link.LinkReport;
import java.time.Instant;
import java.util.List;

/**
 * The state of a connection that has logged in.
 *
 * @param container the name that the client has given itself: the client id of JMS
 * @param client its product and version, or null
 */
public record ConnectionReport(
    String id,
    String principalId,
    String address,
    String transport,
    String container,
    String client,
    Instant openedAt,
    List<LinkReport> links) {}
