package io.restante.jms.connection;

import io.restante.jms.server.ServerState;
import io.restante.jms.spi.Delivery;
import io.restante.jms.spi.Refusal;
import io.restante.jms.spi.Registry;
import io.restante.jms.spi.Source;
import io.restante.jms.spi.SourceRequest;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Enumeration;
import java.util.NoSuchElementException;

/**
 * A browser of a queue. That of Qpid JMS would hide each error as the end of the queue, and shows
 * nothing before the connection is started. A browser holds only its current page.
 */
final class ServerBrowser implements QueueBrowser {
  private static final int PAGE_SIZE = 100;

  private final ServerSession session;
  private final Queue queue;
  private final SourceRequest request;
  private volatile boolean closed;

  ServerBrowser(ServerSession session, Queue queue, SourceRequest request) {
    this.session = session;
    this.queue = queue;
    this.request = request;
  }

  @Override
  public Queue getQueue() throws JMSException {
    requireOpen();
    return queue;
  }

  @Override
  public String getMessageSelector() throws JMSException {
    requireOpen();
    return request.selector() == null || request.selector().isBlank() ? null : request.selector();
  }

  /** Returns the messages that the queue has now. Each call begins with the first one. */
  @Override
  public Enumeration<Message> getEnumeration() throws JMSException {
    requireOpen();
    try {
      return new Messages(ServerState.afterStart(() -> Registry.engine().open(request)));
    } catch (Refusal refusal) {
      throw JmsExceptions.of(refusal);
    }
  }

  @Override
  public void close() {
    closed = true;
  }

  private void requireOpen() throws JMSException {
    if (isClosed()) {
      throw JmsExceptions.illegal("The browser is closed.");
    }
  }

  private boolean isClosed() {
    return closed || session.isClosed();
  }

  @SuppressWarnings("JdkObsolete") // As in the interface.
  private final class Messages implements Enumeration<Message> {
    private final Source source;
    private final JmsMessageDecoder decoder = new JmsMessageDecoder(request.place());
    private final Deque<byte[]> page = new ArrayDeque<>();

    Messages(Source source) {
      this.source = source;
    }

    @Override
    public boolean hasMoreElements() {
      if (isClosed()) {
        return false;
      }
      try {
        if (page.isEmpty()) {
          source.receive(PAGE_SIZE, Duration.ZERO).forEach(this::keep);
        }
        return !page.isEmpty();
      } catch (Refusal refusal) {
        throw JmsExceptions.unchecked(JmsExceptions.of(refusal));
      }
    }

    @Override
    public Message nextElement() {
      if (!hasMoreElements()) {
        throw new NoSuchElementException();
      }
      try {
        return MessageDestinationProxy.around(decoder.decode(page.remove()), null);
      } catch (JMSException malformed) {
        throw JmsExceptions.unchecked(malformed);
      }
    }

    /** The release only lets the engine forget the copy. */
    private void keep(Delivery copy) {
      page.add(copy.message());
      copy.release();
    }
  }
}
