package io.restante.amqp.connection;

import io.restante.amqp.AmqpConfig;
import io.restante.identifier.UnicodeText;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;
import org.apache.qpid.proton.engine.Collector;
import org.apache.qpid.proton.engine.Connection;
import org.apache.qpid.proton.engine.EndpointState;
import org.apache.qpid.proton.engine.Event;
import org.apache.qpid.proton.engine.Sasl;
import org.apache.qpid.proton.engine.Session;
import org.apache.qpid.proton.engine.impl.TransportImpl;

/**
 * Wraps the protocol engine of proton-j for one connection. Turns received bytes into events, and
 * produces the bytes to send.
 */
final class ProtonEngine {
  private static final Symbol[] CAPABILITIES = {
    Symbol.valueOf("ANONYMOUS-RELAY"),
    Symbol.valueOf("DELAYED_DELIVERY"),
    Symbol.valueOf("SHARED-SUBS")
  };
  private static final Symbol PRODUCT = Symbol.valueOf("product");
  private static final Symbol VERSION = Symbol.valueOf("version");

  /** Tells Qpid JMS that a close frame follows the open frame. */
  private static final Symbol ESTABLISHMENT_FAILED =
      Symbol.valueOf("amqp:connection-establishment-failed");

  private static final int MAX_NAME_LENGTH = 200;

  private final TransportImpl transport = new TransportImpl();
  private final Connection connection = Connection.Factory.create();
  private final Collector events = Collector.Factory.create();
  private final FlowEchoes echoes = new FlowEchoes(transport);
  private final Sasl sasl;
  private final FrameRules rules;
  private final Map<Integer, Session> sessions = new HashMap<>();

  /** After a refused login, Proton would also send the header of AMQP, an open and a close. */
  private boolean hasSentRefusal;

  ProtonEngine(AmqpConfig config, String container, FrameRules.Listener listener) {
    rules = new FrameRules(transport, echoes, config.sessions(), listener);
    transport.setFrameHandler(rules);
    transport.setMaxFrameSize(AmqpConfig.MAX_FRAME_BYTES);
    transport.setOutboundFrameSizeLimit(AmqpConfig.MAX_FRAME_BYTES);
    // This is also the limit for the frames of SASL. The default of 512 bytes is too small for a
    // JWT.
    transport.setInitialRemoteMaxFrameSize(AmqpConfig.MAX_LOGIN_FRAME_BYTES);
    transport.setChannelMax(config.sessions() - 1);
    transport.setIdleTimeout((int) config.idle().toMillis());
    transport.setEmitFlowEventOnSend(false);
    sasl = transport.sasl();
    connection.setContainer(container);
    connection.collect(events);
    transport.bind(connection);
  }

  Sasl sasl() {
    return sasl;
  }

  /**
   * Takes bytes up to the end of a frame, and passes its events on.
   *
   * @throws RuntimeException if the frame is malformed
   */
  void read(FrameInput input, Consumer<Event> handler) {
    input.pour(transport.tail());
    transport.process();
    for (Event event = events.peek(); event != null; event = events.peek()) {
      if (event.getType() == Event.Type.SESSION_REMOTE_OPEN) {
        sessions.put(rules.lastChannel(), event.getSession());
      } else if (event.getType() == Event.Type.SESSION_REMOTE_CLOSE) {
        sessions.remove(rules.lastChannel());
      }
      handler.accept(event);
      events.pop();
    }
  }

  /** Returns the session that the client has begun on a channel. */
  Session session(int channel) {
    return sessions.get(channel);
  }

  /** Returns true if the engine has found an error, or a client that is silent. */
  boolean hasFailed() {
    return transport.getCondition() != null || connection.getLocalState() == EndpointState.CLOSED;
  }

  /** Returns the next bytes for the client, or null. */
  ByteBuffer output() {
    if (hasSentRefusal) {
      return null;
    }
    int pending = transport.pending();
    if (pending == 0 && !echoes.isEmpty() && !hasFailed()) {
      echoes.write();
      pending = transport.pending();
    }
    if (pending <= 0) {
      return null;
    }
    ByteBuffer head = transport.head();
    ByteBuffer bytes = ByteBuffer.allocate(head.remaining()).put(head).flip();
    transport.pop(bytes.remaining());
    Sasl.SaslOutcome outcome = sasl().getOutcome();
    hasSentRefusal =
        outcome != Sasl.SaslOutcome.PN_SASL_NONE
            && outcome != Sasl.SaslOutcome.PN_SASL_OK
            && outcome != Sasl.SaslOutcome.PN_SASL_SKIPPED;
    return bytes;
  }

  /**
   * Sends a heartbeat if one is due, and notices a client that is silent. Returns the time until
   * either can be due, if no bytes pass.
   */
  Duration tick(long nanos) {
    long millis = TimeUnit.NANOSECONDS.toMillis(nanos);
    long deadline = transport.tick(millis);
    while (events.peek() != null) {
      events.pop();
    }
    return Duration.ofMillis(deadline - millis);
  }

  /** Returns the longest silence that the client accepts, or zero for any. */
  Duration silenceLimit() {
    return Duration.ofMillis(Math.max(0, transport.getRemoteIdleTimeout()));
  }

  void open(String version) {
    connection.setOfferedCapabilities(CAPABILITIES);
    connection.setProperties(Map.of(PRODUCT, "Restante", VERSION, version));
    connection.open();
  }

  /**
   * @param error null for none
   */
  void close(ErrorCondition error) {
    if (connection.getLocalState() == EndpointState.UNINITIALIZED) {
      connection.setProperties(Map.of(ESTABLISHMENT_FAILED, true));
      connection.open();
    }
    if (error != null && connection.getLocalState() != EndpointState.CLOSED) {
      connection.setCondition(error);
    }
    connection.close();
  }

  /** Returns the whole container id of the client, or null before its open frame. */
  String clientId() {
    return connection.getRemoteContainer();
  }

  String container() {
    return shortened(connection.getRemoteContainer());
  }

  /** Returns the product and the version that the client has named, or null. */
  String client() {
    Map<Symbol, Object> named =
        Objects.requireNonNullElse(connection.getRemoteProperties(), Map.of());
    return named.get(PRODUCT) instanceof String product
        ? shortened(
            named.get(VERSION) instanceof String version ? product + " " + version : product)
        : null;
  }

  private static String shortened(String name) {
    return name == null ? null : UnicodeText.cut(name, MAX_NAME_LENGTH);
  }
}
