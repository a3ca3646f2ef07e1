package io.restante.amqp.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.UnsignedInteger;
import org.apache.qpid.proton.amqp.messaging.Properties;
import org.apache.qpid.proton.amqp.messaging.Source;
import org.apache.qpid.proton.amqp.messaging.Target;
import org.apache.qpid.proton.amqp.security.SaslInit;
import org.apache.qpid.proton.amqp.transport.Attach;
import org.apache.qpid.proton.amqp.transport.Begin;
import org.apache.qpid.proton.amqp.transport.DeliveryState;
import org.apache.qpid.proton.amqp.transport.Detach;
import org.apache.qpid.proton.amqp.transport.Disposition;
import org.apache.qpid.proton.amqp.transport.Flow;
import org.apache.qpid.proton.amqp.transport.Open;
import org.apache.qpid.proton.amqp.transport.Role;
import org.apache.qpid.proton.amqp.transport.Transfer;
import org.apache.qpid.proton.codec.AMQPDefinedTypes;
import org.apache.qpid.proton.codec.DecoderImpl;
import org.apache.qpid.proton.codec.EncoderImpl;

/** Builds and encodes the frames of a client. */
public final class Frames {
  private static final UnsignedInteger WINDOW = UnsignedInteger.valueOf(Integer.MAX_VALUE);
  private static final DecoderImpl DECODER = new DecoderImpl();
  private static final EncoderImpl ENCODER = new EncoderImpl(DECODER);

  static {
    AMQPDefinedTypes.registerAllTypes(DECODER, ENCODER);
  }

  private Frames() {}

  public static byte[] saslHeader() {
    return new byte[] {'A', 'M', 'Q', 'P', 3, 1, 0, 0};
  }

  public static byte[] header() {
    return new byte[] {'A', 'M', 'Q', 'P', 0, 1, 0, 0};
  }

  /** Returns all bytes from the first header to the begin. AMQP allows them without a pause. */
  public static byte[] opening(String token) {
    return join(
        saslHeader(),
        login("PLAIN", "\0test\0" + token),
        header(),
        frame(0, open()),
        frame(0, begin()));
  }

  public static byte[] login(String mechanism, String response) {
    SaslInit init = new SaslInit();
    init.setMechanism(Symbol.valueOf(mechanism));
    init.setInitialResponse(new Binary(response.getBytes(UTF_8)));
    byte[] frame = frame(0, init);
    frame[5] = 1;
    return frame;
  }

  public static Open open() {
    Open open = new Open();
    open.setContainerId("raw");
    return open;
  }

  public static Begin begin() {
    Begin begin = new Begin();
    begin.setNextOutgoingId(UnsignedInteger.ZERO);
    begin.setIncomingWindow(WINDOW);
    begin.setOutgoingWindow(WINDOW);
    return begin;
  }

  public static Attach attach(int handle, Role role, String address) {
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
  public static Flow flow(int handle, int credit) {
    Flow flow = new Flow();
    flow.setIncomingWindow(WINDOW);
    flow.setOutgoingWindow(WINDOW);
    flow.setNextOutgoingId(UnsignedInteger.ZERO);
    flow.setHandle(UnsignedInteger.valueOf(handle));
    flow.setLinkCredit(UnsignedInteger.valueOf(credit));
    return flow;
  }

  public static Transfer transfer(int handle, int id) {
    Transfer transfer = new Transfer();
    transfer.setHandle(UnsignedInteger.valueOf(handle));
    transfer.setDeliveryId(UnsignedInteger.valueOf(id));
    transfer.setDeliveryTag(new Binary(Integer.toString(id).getBytes(UTF_8)));
    return transfer;
  }

  public static Disposition disposition(Transfer of, DeliveryState state, boolean settled) {
    Disposition disposition = new Disposition();
    disposition.setRole(Role.RECEIVER);
    disposition.setFirst(of.getDeliveryId());
    disposition.setState(state);
    disposition.setSettled(settled);
    return disposition;
  }

  public static Detach detach(int handle) {
    Detach detach = new Detach();
    detach.setHandle(UnsignedInteger.valueOf(handle));
    return detach;
  }

  /** Returns a section {@code properties} with a message id. */
  public static Properties id(Object id) {
    Properties properties = new Properties();
    properties.setMessageId(id);
    return properties;
  }

  /** Returns a section {@code amqp-value} with lists in lists. */
  public static byte[] nested(int levels) {
    ByteBuffer bytes = ByteBuffer.allocate(3 + 9 * levels + 1).put(new byte[] {0, 0x53, 0x77});
    for (int level = 0; level < levels; level++) {
      bytes.put((byte) 0xd0).putInt(bytes.remaining() - Integer.BYTES).putInt(1);
    }
    return bytes.put((byte) 0x40).array();
  }

  /** Returns a frame whose body is 5,000 lists in lists. */
  public static byte[] deepFrame() {
    byte[] lists = nested(5_000);
    int size = 8 + lists.length;
    return ByteBuffer.allocate(size).putInt(size).putInt(0x02000000).put(lists).array();
  }

  /** Encodes a frame. An array of bytes among the sections is copied. */
  public static synchronized byte[] frame(int channel, Object body, Object... message) {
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

  public static byte[] join(byte[]... parts) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    Stream.of(parts).forEach(all::writeBytes);
    return all.toByteArray();
  }

  static synchronized List<Object> decode(ByteBuffer bytes) {
    DECODER.setByteBuffer(bytes);
    List<Object> values = new ArrayList<>();
    while (bytes.hasRemaining()) {
      values.add(DECODER.readObject());
    }
    return values;
  }
}
