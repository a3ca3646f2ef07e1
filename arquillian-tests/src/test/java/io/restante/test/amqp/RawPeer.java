package io.restante.test.amqp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.TestServer;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.UnsignedInteger;
import org.apache.qpid.proton.amqp.messaging.Source;
import org.apache.qpid.proton.amqp.messaging.Target;
import org.apache.qpid.proton.amqp.security.SaslCode;
import org.apache.qpid.proton.amqp.security.SaslInit;
import org.apache.qpid.proton.amqp.security.SaslOutcome;
import org.apache.qpid.proton.amqp.transport.Attach;
import org.apache.qpid.proton.amqp.transport.Begin;
import org.apache.qpid.proton.amqp.transport.Close;
import org.apache.qpid.proton.amqp.transport.DeliveryState;
import org.apache.qpid.proton.amqp.transport.Disposition;
import org.apache.qpid.proton.amqp.transport.Flow;
import org.apache.qpid.proton.amqp.transport.FrameBody;
import org.apache.qpid.proton.amqp.transport.Open;
import org.apache.qpid.proton.amqp.transport.ReceiverSettleMode;
import org.apache.qpid.proton.amqp.transport.Role;
import org.apache.qpid.proton.amqp.transport.Transfer;
import org.apache.qpid.proton.codec.AMQPDefinedTypes;
import org.apache.qpid.proton.codec.DecoderImpl;
import org.apache.qpid.proton.codec.EncoderImpl;

/** A client that writes frames as a test says, whether or not they are allowed. */
final class RawPeer implements AutoCloseable {
  static final byte[] SASL_HEADER = {'A', 'M', 'Q', 'P', 3, 1, 0, 0};
  static final byte[] HEADER = {'A', 'M', 'Q', 'P', 0, 1, 0, 0};

  private static final int WAIT_MILLIS = 20_000;
  private static final UnsignedInteger WINDOW = UnsignedInteger.valueOf(Integer.MAX_VALUE);
  private static final DecoderImpl DECODER = new DecoderImpl();
  private static final EncoderImpl ENCODER = new EncoderImpl(DECODER);

  static {
    AMQPDefinedTypes.registerAllTypes(DECODER, ENCODER);
  }

  private final Socket socket = new Socket();
  private final DataInputStream input;
  private List<Object> sections = List.of();
  private int deliveries;

  RawPeer() throws IOException {
    // A small buffer lets the server notice soon if this peer does not read.
    socket.setReceiveBufferSize(16 << 10);
    socket.connect(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), TestServer.amqpPort()),
        WAIT_MILLIS);
    socket.setSoTimeout(WAIT_MILLIS);
    socket.setTcpNoDelay(true);
    input = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
  }

  /** Returns a peer with an open connection, and a session on channel 0. */
  static RawPeer open(String token) throws IOException {
    RawPeer peer = new RawPeer();
    peer.write(opening(token));
    peer.expect(Begin.class);
    return peer;
  }

  /** Returns all bytes from the first header to the begin. AMQP allows them without a pause. */
  static byte[] opening(String token) {
    return join(
        SASL_HEADER,
        login("PLAIN", "\0test\0" + token),
        HEADER,
        frame(0, open()),
        frame(0, begin()));
  }

  static byte[] login(String mechanism, String response) {
    SaslInit init = new SaslInit();
    init.setMechanism(Symbol.valueOf(mechanism));
    init.setInitialResponse(new Binary(response.getBytes(UTF_8)));
    byte[] frame = frame(0, init);
    frame[5] = 1;
    return frame;
  }

  SaslCode logIn(String mechanism, String response) throws IOException {
    write(SASL_HEADER, login(mechanism, response));
    return expect(SaslOutcome.class).getCode();
  }

  static Open open() {
    Open open = new Open();
    open.setContainerId("raw");
    return open;
  }

  static Begin begin() {
    Begin begin = new Begin();
    begin.setNextOutgoingId(UnsignedInteger.ZERO);
    begin.setIncomingWindow(WINDOW);
    begin.setOutgoingWindow(WINDOW);
    return begin;
  }

  static Attach attach(int handle, Role role, String address) {
    Attach attach = new Attach();
    attach.setName("link-" + handle);
    attach.setHandle(UnsignedInteger.valueOf(handle));
    attach.setRole(role);
    attach.setInitialDeliveryCount(role == Role.SENDER ? UnsignedInteger.ZERO : null);
    Source source = new Source();
    Target target = new Target();
    (role == Role.SENDER ? target : source).setAddress(address);
    attach.setSource(source);
    attach.setTarget(target);
    return attach;
  }

  /** Returns a flow that allows a number of deliveries since the attach. */
  static Flow flow(int handle, int credit) {
    Flow flow = new Flow();
    flow.setIncomingWindow(WINDOW);
    flow.setOutgoingWindow(WINDOW);
    flow.setNextOutgoingId(UnsignedInteger.ZERO);
    flow.setHandle(UnsignedInteger.valueOf(handle));
    flow.setLinkCredit(UnsignedInteger.valueOf(credit));
    return flow;
  }

  static Transfer transfer(int handle, int id) {
    Transfer transfer = new Transfer();
    transfer.setHandle(UnsignedInteger.valueOf(handle));
    transfer.setDeliveryId(UnsignedInteger.valueOf(id));
    transfer.setDeliveryTag(new Binary(Integer.toString(id).getBytes(UTF_8)));
    return transfer;
  }

  static Disposition disposition(Transfer of, DeliveryState state, boolean settled) {
    Disposition disposition = new Disposition();
    disposition.setRole(Role.RECEIVER);
    disposition.setFirst(of.getDeliveryId());
    disposition.setState(state);
    disposition.setSettled(settled);
    return disposition;
  }

  /** Attaches a sender, and waits for its credit. */
  void sendTo(int handle, String address) throws IOException {
    send(attach(handle, Role.SENDER, address));
    expect(Flow.class);
  }

  void receiveFrom(int handle, String address, int credit) throws IOException {
    Attach attach = attach(handle, Role.RECEIVER, address);
    attach.setRcvSettleMode(ReceiverSettleMode.SECOND);
    send(attach);
    send(flow(handle, credit));
  }

  Transfer nextTransfer(int handle) {
    return transfer(handle, deliveries++);
  }

  /** Sends a message, and returns its outcome. */
  DeliveryState transferAndWait(int handle, Object... message) throws IOException {
    send(nextTransfer(handle), message);
    return expect(Disposition.class).getState();
  }

  /** Sends an outcome without settling, and returns the answer of the server. */
  DeliveryState answer(Transfer of, DeliveryState outcome) throws IOException {
    send(disposition(of, outcome, false));
    return expect(Disposition.class).getState();
  }

  void send(FrameBody body, Object... message) throws IOException {
    write(frame(0, body, message));
  }

  void write(byte[]... parts) throws IOException {
    socket.getOutputStream().write(join(parts));
  }

  /** Encodes a frame. An array of bytes among the sections is copied. */
  static synchronized byte[] frame(int channel, Object body, Object... message) {
    ByteBuffer frame =
        ByteBuffer.allocate(70_000).putInt(0).put((byte) 2).put((byte) 0).putShort((short) channel);
    ENCODER.setByteBuffer(frame);
    ENCODER.writeObject(body);
    for (Object section : message) {
      if (section instanceof byte[] raw) {
        frame.put(raw);
      } else {
        ENCODER.writeObject(section);
      }
    }
    return Arrays.copyOf(frame.putInt(0, frame.position()).array(), frame.position());
  }

  /** Returns the next frame of a kind, and skips others. Fails if the connection closes first. */
  <T> T expect(Class<T> kind) throws IOException {
    for (Object body = next(); ; body = next()) {
      if (kind.isInstance(body)) {
        return kind.cast(body);
      }
      assertThat(body).as("a frame before %s", kind.getSimpleName()).isNotInstanceOf(Close.class);
    }
  }

  /** Returns the body of the next frame. A header and a heartbeat are strings. */
  Object next() throws IOException {
    int size = input.readInt();
    if (size == ByteBuffer.wrap(HEADER).getInt()) {
      return "header " + (input.readInt() >> 24);
    }
    byte[] frame = new byte[size - Integer.BYTES];
    input.readFully(frame);
    List<Object> values = decode(ByteBuffer.wrap(frame).position(Integer.BYTES));
    if (values.isEmpty()) {
      return "heartbeat";
    }
    sections = values.subList(1, values.size());
    return values.get(0);
  }

  /** Returns a section of the last transfer. */
  <T> T section(Class<T> kind) {
    return sections.stream().filter(kind::isInstance).map(kind::cast).findFirst().orElseThrow();
  }

  /** Reads until the server has closed the socket. Fails if that takes 20 seconds. */
  void awaitEnd() throws IOException {
    try {
      input.transferTo(OutputStream.nullOutputStream());
    } catch (SocketException reset) {
      assertThat(reset).hasMessageContaining("reset");
    }
  }

  void endOutput() throws IOException {
    socket.shutdownOutput();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }

  static byte[] join(byte[]... parts) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    Stream.of(parts).forEach(all::writeBytes);
    return all.toByteArray();
  }

  /** Returns a section {@code amqp-value} with lists in lists. */
  static byte[] nested(int levels) {
    ByteBuffer bytes = ByteBuffer.allocate(3 + 9 * levels + 1).put(new byte[] {0, 0x53, 0x77});
    for (int level = 0; level < levels; level++) {
      bytes.put((byte) 0xd0).putInt(bytes.remaining() - Integer.BYTES).putInt(1);
    }
    return bytes.put((byte) 0x40).array();
  }

  private static synchronized List<Object> decode(ByteBuffer bytes) {
    DECODER.setByteBuffer(bytes);
    List<Object> values = new ArrayList<>();
    while (bytes.hasRemaining()) {
      values.add(DECODER.readObject());
    }
    return values;
  }
}
