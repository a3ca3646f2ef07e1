package io.restante.jms.connection;

import io.restante.jms.spi.Delivery;
import io.restante.jms.spi.Engine;
import io.restante.jms.spi.OwnResource;
import io.restante.jms.spi.Refusal;
import io.restante.jms.spi.Registry;
import io.restante.jms.spi.Source;
import io.restante.jms.spi.SourceRequest;
import java.time.Duration;
import java.util.List;

/**
 * Receives from the source of one consumer or MDB, across redeployments of the EAR. It opens the
 * source again after a refusal, and with each new engine. One thread receives, and any thread may
 * close it.
 */
public final class SourceReader {

  private final String user;
  private SourceRequest request;
  private volatile OpenedSource opened;
  private volatile boolean closed;

  private record OpenedSource(Engine engine, Source source) {}

  public SourceReader(SourceRequest request) {
    this.user = request.user();
    this.request = request;
  }

  /** Opens the source, unless it is open. */
  public Source open() {
    OpenedSource present = opened;
    if (present == null && ArtemisWildcards.areIn(request.place().name())) {
      throw new Refusal("VALIDATION_FAILED", ArtemisWildcards.ADVICE + ".", false);
    }
    try {
      Engine engine = Registry.engine();
      if (present != null && present.engine().equals(engine)) {
        return present.source();
      }
      forget();
      present = new OpenedSource(engine, engine.open(request));
    } catch (Refusal refusal) {
      forget();
      throw refusal;
    }
    request = request.continued();
    opened = present;
    if (present.source().isOwnGroup()) {
      Registry.keep(this, new OwnResource(present.source().address(), request.consumerId()));
    }
    if (closed) {
      close();
    }
    return present.source();
  }

  /** Returns the next messages. The list may be empty before the wait is over. */
  public List<Delivery> receive(int messages, Duration wait) {
    if (closed) {
      return List.of();
    }
    Source source = open();
    try {
      return source.receive(messages, wait);
    } catch (Refusal refusal) {
      forget();
      throw refusal;
    }
  }

  /** Returns the address of the open source, or null. */
  public String address() {
    OpenedSource present = opened;
    return present == null ? null : present.source().address();
  }

  /** Returns {@link Engine#slots}, or 1 if the source is not open. */
  public int slots() {
    OpenedSource present = opened;
    return present == null ? 1 : present.engine().slots();
  }

  public boolean isClosed() {
    return closed;
  }

  /** Ends the wait, and leaves the group of a subscription that is not durable. */
  public void close() {
    closed = true;
    forget();
    Registry.deleteTemporary(this, user);
  }

  /** Also lets the classes of an undeployed EAR go. */
  private void forget() {
    OpenedSource present = opened;
    opened = null;
    if (present != null) {
      present.source().close();
    }
  }
}
