package io.restante.amqp.connection;

import io.restante.amqp.Conditions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.UnsignedInteger;
import org.apache.qpid.proton.amqp.transport.AmqpError;
import org.apache.qpid.proton.amqp.transport.Attach;
import org.apache.qpid.proton.amqp.transport.Begin;
import org.apache.qpid.proton.amqp.transport.Close;
import org.apache.qpid.proton.amqp.transport.ConnectionError;
import org.apache.qpid.proton.amqp.transport.Detach;
import org.apache.qpid.proton.amqp.transport.EmptyFrame;
import org.apache.qpid.proton.amqp.transport.End;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;
import org.apache.qpid.proton.amqp.transport.Flow;
import org.apache.qpid.proton.amqp.transport.FrameBody;
import org.apache.qpid.proton.amqp.transport.Open;
import org.apache.qpid.proton.amqp.transport.SessionError;
import org.apache.qpid.proton.amqp.transport.Transfer;
import org.apache.qpid.proton.engine.TransportException;
import org.apache.qpid.proton.engine.impl.FrameHandler;
import org.apache.qpid.proton.engine.impl.TransportImpl;
import org.apache.qpid.proton.framing.TransportFrame;

/** The rules of AMQP for frames that the engine does not check. It would ignore such frames. */
final class FrameRules implements FrameHandler {
  private static final Symbol TRANSACTION = Symbol.valueOf("txn-id");

  private final TransportImpl engine;
  private final Echoes echoes;
  private final int sessions;
  private final Consumer<ErrorCondition> onViolation;

  /** The handles of the links on each channel that has a session. */
  private final Map<Integer, Set<UnsignedInteger>> handles = new HashMap<>();

  private boolean opened;

  FrameRules(
      TransportImpl engine, Echoes echoes, int sessions, Consumer<ErrorCondition> onViolation) {
    this.engine = engine;
    this.echoes = echoes;
    this.sessions = sessions;
    this.onViolation = onViolation;
  }

  @Override
  public boolean handleFrame(TransportFrame frame) {
    ErrorCondition violation =
        frame.getBody() instanceof EmptyFrame ? null : check(frame.getChannel(), frame.getBody());
    if (violation == null) {
      if (frame.getBody() instanceof Flow flow && flow.getEcho()) {
        echoes.add(frame.getChannel(), flow.getHandle());
      }
      return engine.handleFrame(frame);
    }
    onViolation.accept(violation);
    return false;
  }

  @Override
  public void closed(TransportException error) {
    engine.closed(error);
  }

  @Override
  public boolean isHandlingFrames() {
    return engine.isHandlingFrames();
  }

  /** Returns the error of a frame, or null. */
  private ErrorCondition check(int channel, FrameBody body) {
    if (opened == (body instanceof Open)) {
      return Conditions.of(AmqpError.ILLEGAL_STATE, "A connection begins with one open frame.");
    }
    opened = true;
    if (body instanceof Open || body instanceof Close) {
      return null;
    }
    if (channel < 0 || channel >= sessions) {
      return Conditions.of(
          ConnectionError.FRAMING_ERROR,
          "A connection may have at most " + sessions + " sessions.");
    }
    if (body instanceof Begin begin) {
      boolean isNew =
          begin.getRemoteChannel() == null && handles.putIfAbsent(channel, new HashSet<>()) == null;
      return isNew ? null : Conditions.of(AmqpError.ILLEGAL_STATE, "The channel has a session.");
    }
    Set<UnsignedInteger> links =
        body instanceof End ? handles.remove(channel) : handles.get(channel);
    return links == null
        ? Conditions.of(AmqpError.ILLEGAL_STATE, "The channel has no session.")
        : checkLink(links, body);
  }

  private static ErrorCondition checkLink(Set<UnsignedInteger> links, FrameBody body) {
    if (body instanceof Attach attach && !links.add(attach.getHandle())) {
      return Conditions.of(SessionError.HANDLE_IN_USE, "Another link has this handle.");
    }
    if (body instanceof Flow flow
        && flow.getProperties() != null
        && flow.getProperties().containsKey(TRANSACTION)) {
      return Conditions.of(
          AmqpError.NOT_IMPLEMENTED, "Transactional acquisition is not supported.");
    }
    boolean unattached =
        (body instanceof Detach detach && !links.remove(detach.getHandle()))
            || (body instanceof Transfer transfer && !links.contains(transfer.getHandle()))
            || (body instanceof Flow flow
                && flow.getHandle() != null
                && !links.contains(flow.getHandle()));
    return unattached
        ? Conditions.of(SessionError.UNATTACHED_HANDLE, "No link has this handle.")
        : null;
  }
}
