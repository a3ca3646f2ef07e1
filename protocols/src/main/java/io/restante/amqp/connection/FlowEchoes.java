package io.restante.amqp.connection;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.apache.qpid.proton.amqp.UnsignedInteger;
import org.apache.qpid.proton.engine.impl.TransportImpl;

/**
 * Answers the flow frames that have the flag {@code echo}. proton-j ignores the flag, and has no
 * public method that writes a flow frame. So this class uses reflection.
 */
final class FlowEchoes {
  private static final Field SESSIONS;
  private static final Method LINK;
  private static final Method ATTACH_SENT;
  private static final Method DETACH_SENT;
  private static final Method BEGIN_SENT;
  private static final Method WRITE_FLOW;

  static {
    try {
      String engine = TransportImpl.class.getPackageName();
      Class<?> session = Class.forName(engine + ".TransportSession");
      Class<?> link = Class.forName(engine + ".TransportLink");
      SESSIONS = open(TransportImpl.class.getDeclaredField("_remoteSessions"));
      LINK = open(session.getMethod("getLinkFromRemoteHandle", UnsignedInteger.class));
      ATTACH_SENT = open(link.getMethod("attachSent"));
      DETACH_SENT = open(link.getMethod("detachSent"));
      BEGIN_SENT = open(session.getMethod("isLocalChannelSet"));
      WRITE_FLOW = open(TransportImpl.class.getDeclaredMethod("writeFlow", session, link));
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("This version of proton-j is not supported.", e);
    }
  }

  private final TransportImpl transport;

  /** At most one for each session and each link. */
  private final Set<EchoRequest> asked = new LinkedHashSet<>();

  /**
   * @param handle null for the session itself
   */
  private record EchoRequest(int channel, UnsignedInteger handle) {}

  FlowEchoes(TransportImpl transport) {
    this.transport = transport;
  }

  void add(int channel, UnsignedInteger handle) {
    asked.add(new EchoRequest(channel, handle));
  }

  /** Writes the answers. To be called when all other frames are written. */
  void write() {
    try {
      for (EchoRequest next : asked) {
        Object session = ((Map<?, ?>) SESSIONS.get(transport)).get(next.channel());
        if (session != null && (boolean) BEGIN_SENT.invoke(session)) {
          write(session, next.handle());
        }
      }
      asked.clear();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  boolean isEmpty() {
    return asked.isEmpty();
  }

  private void write(Object session, UnsignedInteger handle) throws ReflectiveOperationException {
    Object link = handle == null ? null : LINK.invoke(session, handle);
    if (handle == null
        || (link != null
            && (boolean) ATTACH_SENT.invoke(link)
            && !(boolean) DETACH_SENT.invoke(link))) {
      WRITE_FLOW.invoke(transport, session, link);
    }
  }

  private static <T extends AccessibleObject> T open(T member) {
    member.setAccessible(true);
    return member;
  }
}
