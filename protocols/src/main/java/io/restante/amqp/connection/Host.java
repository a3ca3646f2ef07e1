package io.restante.amqp.connection;

import io.restante.access.service.Logins;
import io.restante.amqp.Memory;
import io.restante.amqp.link.Shared;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/**
 * What a node gives each of its connections.
 *
 * @param container the name of the node
 * @param onClosed gets each connection after its socket is closed
 */
record Host(
    Shared shared,
    Logins logins,
    Admission admission,
    ClientIds clientIds,
    Memory.OfNode memory,
    Executor threads,
    ScheduledExecutorService timers,
    String container,
    String version,
    Consumer<AmqpConnection> onClosed) {}
