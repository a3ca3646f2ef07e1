package io.restante.amqp.socket;

import io.restante.access.ratelimit.ClientAddresses;
import io.restante.amqp.connection.AmqpNode;
import io.undertow.connector.ByteBufferPool;
import io.undertow.protocols.ssl.UndertowXnioSsl;
import io.undertow.server.DefaultByteBufferPool;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;
import org.xnio.ChannelListeners;
import org.xnio.IoUtils;
import org.xnio.OptionMap;
import org.xnio.Options;
import org.xnio.Sequence;
import org.xnio.StreamConnection;
import org.xnio.Xnio;
import org.xnio.XnioWorker;
import org.xnio.channels.AcceptingChannel;

/** The ports for TCP and TLS, and the threads of their sockets. */
final class AmqpPorts implements AutoCloseable {
  private static final Logger LOG = Logger.getLogger(AmqpPorts.class);
  private static final OptionMap SOCKETS =
      OptionMap.builder()
          .set(Options.REUSE_ADDRESSES, true)
          .set(Options.TCP_NODELAY, true)
          .set(Options.BACKLOG, 1_000)
          .getMap();
  private static final OptionMap TLS =
      OptionMap.create(Options.SSL_ENABLED_PROTOCOLS, Sequence.of("TLSv1.3", "TLSv1.2"));

  /** A record of TLS, with its header. */
  private static final int TLS_BUFFER = 17 << 10;

  private final AmqpNode node;
  private final ClientAddresses addresses;
  private final XnioWorker worker;
  private final ByteBufferPool buffers = new DefaultByteBufferPool(false, TLS_BUFFER, 100, 0);
  private final List<AcceptingChannel<StreamConnection>> servers = new ArrayList<>();

  AmqpPorts(AmqpNode node, ClientAddresses addresses) throws IOException {
    this.node = node;
    this.addresses = addresses;
    int threads = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    this.worker =
        Xnio.getInstance(Xnio.class.getClassLoader())
            .createWorker(
                OptionMap.builder()
                    .set(Options.WORKER_NAME, "restante-amqp")
                    .set(Options.WORKER_IO_THREADS, threads)
                    .set(Options.WORKER_TASK_CORE_THREADS, threads)
                    .set(Options.WORKER_TASK_MAX_THREADS, threads)
                    .getMap());
  }

  /**
   * Opens a port.
   *
   * @param certificate null for TCP
   */
  void listen(InetSocketAddress address, ReloadingCertificate certificate) throws IOException {
    AcceptingChannel<StreamConnection> server =
        worker.createStreamConnectionServer(
            address,
            ChannelListeners.openListenerAdapter(socket -> accept(socket, certificate)),
            SOCKETS);
    servers.add(server);
    server.resumeAccepts();
    LOG.infof(
        "AMQP listens on %s://%s:%d.",
        certificate == null ? "amqp" : "amqps", address.getHostString(), address.getPort());
  }

  @Override
  public void close() {
    servers.forEach(IoUtils::safeClose);
    worker.shutdown();
    buffers.close();
  }

  private void accept(StreamConnection socket, ReloadingCertificate certificate) {
    String address =
        addresses.of(socket.getPeerAddress(InetSocketAddress.class), name -> List.of());
    StreamConnection stream =
        certificate == null
            ? socket
            : new UndertowXnioSsl(worker.getXnio(), TLS, buffers, certificate.current())
                .wrapExistingConnection(socket, TLS, false);
    TcpTransport wire = new TcpTransport(stream, certificate != null);
    node.accept(wire, address, Optional.empty())
        .ifPresentOrElse(wire::serve, () -> IoUtils.safeClose(socket));
  }
}
