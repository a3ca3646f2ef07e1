package io.restante.bench.fleet;

import io.restante.bench.RestSystem;
import io.restante.bench.Texts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * The event streams of all devices, on one thread. A device whose stream is refused or ends
 * connects again, after the time of {@code Retry-After} or after three seconds.
 */
final class DeviceStreams implements AutoCloseable {
  private static final int RETRY_SECONDS = 3;
  private static final int SELECT_MILLIS = 100;
  private static final String RETRY_AFTER = "retry-after:";
  private static final String EVENT = "event: ";
  private static final String DATA = "data: ";

  private final Selector selector = Selector.open();
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(4_096);
  private final Map<String, Integer> retries = new ConcurrentHashMap<>();
  private final List<Device> devices;
  private final Listener listener;
  private final CompletableFuture<Void> loop;
  private volatile Plan wanted = new Plan(List.of(), 0, 0, 0);

  /** The plan whose streams are all open, or null. */
  private volatile Plan reached;

  private volatile boolean closed;

  /** Gets the events of all devices, on the thread of the streams. */
  interface Listener {
    void onHint(int device);

    void onEnvelope(int device, String json);
  }

  private record Plan(List<URI> nodes, int streams, int withContent, int atOnce) {
    URI node(int device) {
      return device < streams ? nodes.get(device % nodes.size()) : null;
    }
  }

  DeviceStreams(int count, Listener listener) throws IOException {
    this.listener = listener;
    devices = IntStream.range(0, count).mapToObj(Device::new).toList();
    loop = CompletableFuture.runAsync(this::run, task -> new Thread(task, "streams").start());
  }

  /**
   * Spreads the streams of the first devices over the nodes, closes all others, and waits for that.
   *
   * @param withContent how many of them get envelopes in place of hints. They are the first ones
   * @param atOnce the most devices that wait for the head of their response
   */
  void connect(List<URI> nodes, int streams, int withContent, int atOnce) {
    Plan plan = new Plan(nodes, streams, withContent, atOnce);
    wanted = plan;
    Await.until("all streams are open", () -> plan.equals(reached) || loop.isDone());
    if (loop.isDone()) {
      loop.join();
    }
  }

  /** Returns how often devices had to connect again since the last call, by reason. */
  Map<String, Integer> takeRetries() {
    Map<String, Integer> taken = new HashMap<>();
    retries.keySet().forEach(reason -> taken.put(reason, retries.remove(reason)));
    return taken;
  }

  private void run() {
    try (selector) {
      while (!closed) {
        selector.select(key -> ((Device) key.attachment()).onReady(key), SELECT_MILLIS);
        if (!wanted.equals(reached)) {
          approach(wanted);
        }
      }
      devices.forEach(Device::disconnect);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void approach(Plan plan) throws IOException {
    int open = 0;
    int connecting = 0;
    long now = System.nanoTime();
    for (Device device : devices) {
      URI node = plan.node(device.number);
      boolean content = device.number < plan.withContent();
      if (device.channel != null && (!device.node.equals(node) || device.hasContent != content)) {
        device.disconnect();
      }
      if (device.isOpen) {
        open++;
      } else if (device.channel != null) {
        connecting++;
      } else if (node != null && connecting < plan.atOnce() && now - device.retryAt >= 0) {
        device.connect(node, content);
        connecting++;
      }
    }
    reached = open == plan.streams() ? plan : null;
  }

  @Override
  public void close() {
    closed = true;
    loop.join();
  }

  private final class Device {
    private final int number;
    private final StringBuilder httpLine = new StringBuilder();
    private final StringBuilder eventLine = new StringBuilder();
    private int chunkBytesLeft;
    private boolean isNamedEvent;
    private boolean hasContent;
    private URI node;
    private SocketChannel channel;
    private String status;
    private int retryAfter;
    private boolean isOpen;
    private long retryAt = System.nanoTime();

    Device(int number) {
      this.number = number;
    }

    void connect(URI to, boolean content) throws IOException {
      hasContent = content;
      node = to;
      status = null;
      retryAfter = -1;
      httpLine.setLength(0);
      eventLine.setLength(0);
      chunkBytesLeft = 0;
      channel = SocketChannel.open();
      // After a reset, the port is free at once, and the node's next heartbeat fails.
      channel.setOption(StandardSocketOptions.SO_LINGER, 0).configureBlocking(false);
      SelectionKey key = channel.register(selector, SelectionKey.OP_CONNECT, this);
      try {
        if (channel.connect(new InetSocketAddress(to.getHost(), to.getPort()))) {
          request(key);
        }
      } catch (IOException e) {
        retry(e.toString());
      }
    }

    void onReady(SelectionKey key) {
      try {
        if (key.isReadable()) {
          read();
        } else if (channel.finishConnect()) {
          request(key);
        }
      } catch (IOException e) {
        retry(e.toString());
      }
    }

    private void request(SelectionKey key) throws IOException {
      String path = RestSystem.mailbox(StoredDevices.mailbox(number));
      String request =
          "GET %s/events%s HTTP/1.1\r\nHost: %s\r\nAuthorization: Bearer %s\r\n\r\n"
              .formatted(
                  path,
                  hasContent ? "?content=true&replace=true" : "",
                  node.getAuthority(),
                  StoredDevices.token(number));
      // The empty buffer of a new socket takes the whole request.
      channel.write(ByteBuffer.wrap(Texts.ascii(request)));
      key.interestOps(SelectionKey.OP_READ);
    }

    private void read() throws IOException {
      if (channel.read(buffer.clear()) < 0) {
        retry("connection closed");
      }
      for (int i = 0; i < buffer.position() && channel != null; i++) {
        char next = (char) buffer.get(i);
        if (chunkBytesLeft > 0) {
          chunkBytesLeft--;
          if (endsLine(eventLine, next)) {
            onEventLine(take(eventLine));
          }
        } else if (endsLine(httpLine, next)) {
          onHttpLine(take(httpLine).toLowerCase(Locale.ROOT));
        }
      }
    }

    private static boolean endsLine(StringBuilder line, char next) {
      line.append(next);
      return next == '\n';
    }

    private static String take(StringBuilder line) {
      String text = line.toString().strip();
      line.setLength(0);
      return text;
    }

    /** Only envelopes are events without a name. */
    private void onEventLine(String text) {
      isNamedEvent = !text.isEmpty() && (isNamedEvent || text.startsWith(EVENT));
      if (text.equals(EVENT + "mail")) {
        listener.onHint(number);
      } else if (!isNamedEvent && text.startsWith(DATA)) {
        listener.onEnvelope(number, text.substring(DATA.length()));
      }
    }

    /** Reads a line of the head, or one between two chunks. The size 0 ends the response. */
    private void onHttpLine(String text) {
      if (status == null) {
        status = text.substring(9, 12);
      } else if (text.equals("0")) {
        retry("stream ended");
      } else if (isOpen) {
        chunkBytesLeft = text.isEmpty() ? 0 : Integer.parseInt(text, 16);
      } else if (text.startsWith(RETRY_AFTER)) {
        retryAfter = Integer.parseInt(text.substring(RETRY_AFTER.length()).strip());
      } else if (text.isEmpty() && status.equals("200")) {
        isOpen = true;
      } else if (text.isEmpty()) {
        retry(status + (retryAfter < 0 ? " without" : " with") + " Retry-After");
      }
    }

    private void retry(String reason) {
      retries.merge(reason, 1, Integer::sum);
      retryAt =
          System.nanoTime() + TimeUnit.SECONDS.toNanos(retryAfter < 0 ? RETRY_SECONDS : retryAfter);
      reached = null;
      disconnect();
    }

    void disconnect() {
      try {
        if (channel != null) {
          channel.close();
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      channel = null;
      isOpen = false;
    }
  }
}
