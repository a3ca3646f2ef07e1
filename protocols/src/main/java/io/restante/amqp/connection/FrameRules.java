package io.restante.amqp.connection;

import io.restante.protocol.ErrorConditions;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.UnsignedInteger;
import org.apache.qpid.proton.amqp.transaction.TransactionalState;
import org.apache.qpid.proton.amqp.transport.AmqpError;
import org.apache.qpid.proton.amqp.transport.Attach;
import org.apache.qpid.proton.amqp.transport.Begin;
import org.apache.qpid.proton.amqp.transport.Close;
import org.apache.qpid.proton.amqp.transport.ConnectionError;
import org.apache.qpid.proton.amqp.transport.Detach;
import org.apache.qpid.proton.amqp.transport.Disposition;
import org.apache.qpid.proton.amqp.transport.EmptyFrame;
import org.apache.qpid.proton.amqp.transport.End;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;
import org.apache.qpid.proton.amqp.transport.Flow;
import org.apache.qpid.proton.amqp.transport.FrameBody;
import org.apache.qpid.proton.amqp.transport.Open;
import org.apache.qpid.proton.amqp.transport.Role;
import org.apache.qpid.proton.amqp.transport.SessionError;
import org.apache.qpid.proton.amqp.transport.Transfer;
import org.apache.qpid.proton.engine.TransportException;
import org.apache.qpid.proton.engine.impl.FrameHandler;
import org.apache.qpid.proton.engine.impl.TransportImpl;
import org.apache.qpid.proton.framing.TransportFrame;

/**
 * Enforces the rules of AMQP for frames that proton-j does not check. That library would ignore
 * such frames.
 */
final class FrameRules implements FrameHandler {
  private static final Symbol TRANSACTION = Symbol.valueOf("txn-id");

  private final TransportImpl engine;
  private final FlowEchoes echoes;
  private final int sessions;
  private final Listener listener;

  /** The session on each channel. */
  private final Map<Integer, Channel> channels = new HashMap<>();

  /** The highest channel that the client takes, or -1 before its open frame. */
  private int channelMax = -1;

  private int lastChannel;

  /** Gets what the engine would ignore. */
  interface Listener {
    void onConnectionError(ErrorCondition error);

    /** The frames of the session are dropped from now on, up to its end frame. */
    void onSessionError(int channel, ErrorCondition error);

    /** Reports the outcomes of a disposition frame in a transaction. */
    void onOutcomes(Binary transaction, long deliveries);
  }

  private static final class Channel {
    private final Map<UnsignedInteger, TransferRules> links = new HashMap<>();
    private final long handleMax;
    private boolean hasFailed;

    Channel(Begin begin) {
      handleMax = begin.getHandleMax() == null ? Long.MAX_VALUE : begin.getHandleMax().longValue();
    }
  }

  FrameRules(TransportImpl engine, FlowEchoes echoes, int sessions, Listener listener) {
    this.engine = engine;
    this.echoes = echoes;
    this.sessions = sessions;
    this.listener = listener;
  }

  /** Returns the channel of the frame whose events the engine has now. */
  int lastChannel() {
    return lastChannel;
  }

  @Override
  public boolean handleFrame(TransportFrame frame) {
    FrameBody body = frame.getBody();
    lastChannel = frame.getChannel();
    if (body instanceof EmptyFrame) {
      return engine.handleFrame(frame);
    }
    Channel channel = channels.get(lastChannel);
    if (channel != null && channel.hasFailed && !(body instanceof End || body instanceof Close)) {
      return false;
    }
    ErrorCondition violation = check(body);
    if (violation == null) {
      notifyListener(body);
      return engine.handleFrame(frame);
    }
    if (violation.getCondition().equals(SessionError.UNATTACHED_HANDLE)) {
      channel.hasFailed = true;
      listener.onSessionError(lastChannel, violation);
    } else {
      listener.onConnectionError(violation);
    }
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

  private void notifyListener(FrameBody body) {
    if (body instanceof Flow flow && flow.getEcho()) {
      echoes.add(lastChannel, flow.getHandle());
    } else if (body instanceof Disposition outcomes
        && outcomes.getRole() == Role.RECEIVER
        && outcomes.getState() instanceof TransactionalState state
        && state.getOutcome() != null) {
      UnsignedInteger last = Objects.requireNonNullElse(outcomes.getLast(), outcomes.getFirst());
      listener.onOutcomes(state.getTxnId(), last.subtract(outcomes.getFirst()).longValue() + 1);
    }
  }

  /** Returns the error of a frame, or null. */
  private ErrorCondition check(FrameBody body) {
    if ((channelMax >= 0) == (body instanceof Open)) {
      return ErrorConditions.of(
          AmqpError.ILLEGAL_STATE, "A connection begins with one open frame.");
    }
    String fault = FrameFields.fault(body);
    if (fault != null) {
      return ErrorConditions.of(AmqpError.INVALID_FIELD, fault);
    }
    if (body instanceof Open open) {
      channelMax =
          open.getChannelMax() == null ? Integer.MAX_VALUE : open.getChannelMax().intValue();
      return lastChannel == 0
          ? null
          : ErrorConditions.of(
              ConnectionError.FRAMING_ERROR, "The open frame must be on channel 0.");
    }
    if (lastChannel < 0 || lastChannel >= sessions) {
      return ErrorConditions.of(
          ConnectionError.FRAMING_ERROR,
          "A connection may have at most " + sessions + " sessions.");
    }
    if (body instanceof Close) {
      return null;
    }
    if (body instanceof Begin begin) {
      return begin(begin);
    }
    Channel channel =
        body instanceof End ? channels.remove(lastChannel) : channels.get(lastChannel);
    return channel == null
        ? ErrorConditions.of(AmqpError.ILLEGAL_STATE, "The channel has no session.")
        : checkLink(channel, body);
  }

  private ErrorCondition begin(Begin begin) {
    if (begin.getRemoteChannel() != null
        || channels.putIfAbsent(lastChannel, new Channel(begin)) != null) {
      return ErrorConditions.of(AmqpError.ILLEGAL_STATE, "The channel has a session.");
    }
    return channels.size() - 1 > channelMax
        ? ErrorConditions.of(
            ConnectionError.FRAMING_ERROR, "Your channel-max leaves no channel for the answer.")
        : null;
  }

  private static ErrorCondition checkLink(Channel channel, FrameBody body) {
    Map<UnsignedInteger, TransferRules> links = channel.links;
    if (body instanceof Attach attach) {
      if (links.putIfAbsent(attach.getHandle(), new TransferRules(attach)) != null) {
        return ErrorConditions.of(SessionError.HANDLE_IN_USE, "Another link has this handle.");
      }
      return links.size() - 1 > channel.handleMax
          ? ErrorConditions.of(
              ConnectionError.FRAMING_ERROR, "Your handle-max leaves no handle for the answer.")
          : null;
    }
    if (body instanceof Flow flow
        && flow.getProperties() != null
        && flow.getProperties().containsKey(TRANSACTION)) {
      return ErrorConditions.of(
          AmqpError.NOT_IMPLEMENTED, "Transactional acquisition is not supported.");
    }
    if (body instanceof Transfer transfer && links.containsKey(transfer.getHandle())) {
      return links.get(transfer.getHandle()).check(transfer);
    }
    boolean unattached =
        body instanceof Transfer
            || (body instanceof Detach detach && links.remove(detach.getHandle()) == null)
            || (body instanceof Flow flow
                && flow.getHandle() != null
                && !links.containsKey(flow.getHandle()));
    return unattached
        ? ErrorConditions.of(SessionError.UNATTACHED_HANDLE, "No link has this handle.")
        : null;
  }
}
