package io.restante.amqp.peer;

import static io.restante.amqp.peer.Frames.attach;
import static io.restante.amqp.peer.Frames.decode;
import static io.restante.amqp.peer.Frames.disposition;
import static io.restante.amqp.peer.Frames.flow;
import static io.restante.amqp.peer.Frames.frame;
import static io.restante.amqp.peer.Frames.header;
import static io.restante.amqp.peer.Frames.login;
import static io.restante.amqp.peer.Frames.opening;
import static io.restante.amqp.peer.Frames.saslHeader;
import static io.restante.amqp.peer.Frames.transfer;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.apache.qpid.proton.amqp.messaging.Rejected;
import org.apache.qpid.proton.amqp.security.SaslCode;
import org.apache.qpid.proton.amqp.security.SaslOutcome;
import org.apache.qpid.proton.amqp.transport.Attach;
import org.apache.qpid.proton.amqp.transport.Begin;
import org.apache.qpid.proton.amqp.transport.Close;
import org.apache.qpid.proton.amqp.transport.DeliveryState;
import org.apache.qpid.proton.amqp.transport.Disposition;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;
import org.apache.qpid.proton.amqp.transport.Flow;
import org.apache.qpid.proton.amqp.transport.FrameBody;
import org.apache.qpid.proton.amqp.transport.ReceiverSettleMode;
import org.apache.qpid.proton.amqp.transport.Role;
import org.apache.qpid.proton.amqp.transport.Transfer;

/**
 * A client that writes frames as a test says, whether or not they are allowed. A subclass carries
 * its bytes, in memory or over a socket.
 */
public abstract class RawPeer implements AutoCloseable {
  private List<Object> sections = List.of();
  private int deliveries;

  public abstract void write(byte[]... parts);

  /** Returns the next bytes of the server. Fails if they do not arrive. */
  protected abstract byte[] read(int length);

  /** Drops the connection without a close frame. */
  @Override
  public abstract void close();

  /** Opens the connection, and a session on channel 0. */
  public void start(String token) {
    write(opening(token));
    expect(Begin.class);
  }

  public SaslCode logIn(String mechanism, String response) {
    write(saslHeader(), login(mechanism, response));
    return expect(SaslOutcome.class).getCode();
  }

  /** Attaches a sender, and waits for its credit. */
  public void sendTo(int handle, String address) {
    send(attach(handle, Role.SENDER, address));
    expect(Flow.class);
  }

  public void receiveFrom(int handle, String address, int credit) {
    Attach attach = attach(handle, Role.RECEIVER, address);
    attach.setRcvSettleMode(ReceiverSettleMode.SECOND);
    send(attach);
    send(flow(handle, credit));
  }

  public Transfer nextTransfer(int handle) {
    return transfer(handle, deliveries++);
  }

  /** Sends a message, and returns its outcome. */
  public DeliveryState transferAndWait(int handle, Object... message) {
    send(nextTransfer(handle), message);
    return expect(Disposition.class).getState();
  }

  /** Sends a message that the server must reject, and returns the error. */
  public ErrorCondition rejectionOf(int handle, Object... message) {
    DeliveryState outcome = transferAndWait(handle, message);
    assertThat(outcome).isInstanceOf(Rejected.class);
    return ((Rejected) outcome).getError();
  }

  /** Sends an outcome without settling, and returns the answer of the server. */
  public DeliveryState answer(Transfer of, DeliveryState outcome) {
    send(disposition(of, outcome, false));
    return expect(Disposition.class).getState();
  }

  public void send(FrameBody body, Object... message) {
    write(frame(0, body, message));
  }

  /** Returns the next frame of a kind, and skips others. Fails if the connection closes first. */
  public <T> T expect(Class<T> kind) {
    for (Object body = next(); ; body = next()) {
      if (kind.isInstance(body)) {
        return kind.cast(body);
      }
      assertThat(body).as("a frame before %s", kind.getSimpleName()).isNotInstanceOf(Close.class);
    }
  }

  /** Returns the next transfers, and skips other frames. */
  public List<Transfer> expectTransfers(int count) {
    return Stream.generate(() -> expect(Transfer.class)).limit(count).toList();
  }

  /** Returns the body of the next frame. A header and a heartbeat are strings. */
  public Object next() {
    int size = ByteBuffer.wrap(read(Integer.BYTES)).getInt();
    if (size == ByteBuffer.wrap(header()).getInt()) {
      return "header " + read(Integer.BYTES)[0];
    }
    List<Object> values =
        decode(ByteBuffer.wrap(read(size - Integer.BYTES)).position(Integer.BYTES));
    if (values.isEmpty()) {
      return "heartbeat";
    }
    sections = values.subList(1, values.size());
    return values.get(0);
  }

  /** Returns a section of the last transfer. */
  public <T> T section(Class<T> kind) {
    return sections.stream().filter(kind::isInstance).map(kind::cast).findFirst().orElseThrow();
  }
}
