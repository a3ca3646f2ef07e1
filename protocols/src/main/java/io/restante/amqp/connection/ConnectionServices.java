package io.restante.amqp.connection;

import io.restante.access.service.TokenAuthenticator;
import io.restante.amqp.ConnectionMemory;
import io.restante.amqp.link.LinkServices;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/**
 * The dependencies that a node passes to each {@link AmqpConnection}.
 *
 * @param container the name of the node
 * @param onClosed gets each connection after its socket is closed
 */
record ConnectionServices(
    LinkServices shared,
    TokenAuthenticator logins,
    ConnectionLimits admission,
    ClientIds clientIds,
    ConnectionMemory.NodeMemory memory,
    Executor threads,
    ScheduledExecutorService timers,
    String container,
    String version,
    Consumer<AmqpConnection> onClosed) {}
