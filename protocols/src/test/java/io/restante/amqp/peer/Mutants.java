package io.restante.amqp.peer;

import static io.restante.amqp.peer.Frames.attach;
import static io.restante.amqp.peer.Frames.detach;
import static io.restante.amqp.peer.Frames.disposition;
import static io.restante.amqp.peer.Frames.flow;
import static io.restante.amqp.peer.Frames.frame;
import static io.restante.amqp.peer.Frames.opening;
import static io.restante.amqp.peer.Frames.transfer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.messaging.ApplicationProperties;
import org.apache.qpid.proton.amqp.messaging.Header;
import org.apache.qpid.proton.amqp.messaging.MessageAnnotations;
import org.apache.qpid.proton.amqp.messaging.Modified;
import org.apache.qpid.proton.amqp.messaging.Properties;
import org.apache.qpid.proton.amqp.transaction.Coordinator;
import org.apache.qpid.proton.amqp.transaction.Declare;
import org.apache.qpid.proton.amqp.transport.Attach;
import org.apache.qpid.proton.amqp.transport.Close;
import org.apache.qpid.proton.amqp.transport.End;
import org.apache.qpid.proton.amqp.transport.Role;

/** Conversations with changed bytes, and with frames that are swapped or repeated. */
public final class Mutants {
  private static final long SEED = Long.getLong("restante.test.seed", 1);

  private final Random random = new Random(SEED);
  private final String token;
  private final List<byte[]> frames;
  private int count;

  public Mutants(String token, String address) {
    this.token = token;
    frames = conversation(address);
  }

  /**
   * Returns the bytes that a new peer must write for the next conversation. Each third one has its
   * change in the opening. For the others, this method opens the session: a transfer before the
   * server's begin would exceed the session window, and end the conversation there.
   */
  public List<byte[]> next(RawPeer peer) {
    int kind = count++ % 3;
    List<byte[]> parts = new ArrayList<>(frames);
    if (kind == 1) {
      Collections.swap(parts, random.nextInt(parts.size()), random.nextInt(parts.size()));
      parts.add(random.nextInt(parts.size()), parts.get(random.nextInt(parts.size())));
    }
    if (kind == 0) {
      parts.add(0, mutate(opening(token)));
    } else {
      int index = random.nextInt(parts.size());
      parts.set(index, mutate(parts.get(index)));
      peer.start(token);
    }
    return parts;
  }

  /** Names the last conversation, for the message of a failure. */
  public String last() {
    return "mutant %d of the seed %d".formatted(count - 1, SEED);
  }

  /** Returns frames of all kinds, which are valid in this order. */
  public static List<byte[]> conversation(String address) {
    Attach coordinator = attach(2, Role.SENDER, null);
    coordinator.setTarget(new Coordinator());
    Properties properties = new Properties();
    properties.setTo(address);
    properties.setSubject("subject");
    properties.setContentType(Symbol.valueOf("text/plain"));
    return List.of(
        frame(0, attach(0, Role.SENDER, null)),
        frame(0, attach(1, Role.RECEIVER, address)),
        frame(0, coordinator),
        frame(0, flow(1, 1)),
        frame(
            0,
            transfer(0, 0),
            new Header(),
            new MessageAnnotations(Map.of(Symbol.valueOf("x-opt-delivery-delay"), 0L)),
            properties,
            new ApplicationProperties(Map.of("count", 1)),
            new AmqpValue(Map.of("list", List.of(1.5, new UUID(1, 2), new Binary(new byte[3]))))),
        frame(0, transfer(2, 1), new AmqpValue(new Declare())),
        frame(0, disposition(transfer(1, 0), new Modified(), true)),
        frame(0, detach(1)),
        frame(0, new End()),
        frame(0, new Close()));
  }

  private byte[] mutate(byte[] valid) {
    byte[] mutant = valid.clone();
    byte[] codes = {
      0, 0x40, 0x45, (byte) 0xb0, (byte) 0xd0, (byte) 0xd1, (byte) 0xf0, 0x7f, (byte) 0xff
    };
    for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
      mutant[random.nextInt(mutant.length)] =
          random.nextBoolean() ? codes[random.nextInt(codes.length)] : (byte) random.nextInt();
    }
    return random.nextInt(10) == 0 ? Arrays.copyOf(mutant, random.nextInt(mutant.length)) : mutant;
  }
}
