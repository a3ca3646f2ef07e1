package io.restante.bench;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import javax.net.SocketFactory;

/**
 * A persistent HTTP/1.1 connection that does as little as possible, so that the client is not the
 * bottleneck. Not thread-safe.
 */
public final class HttpConnection implements AutoCloseable {
  private static final int BUFFER = 16 << 10;
  private static final int MAX_RETRIES = 10;
  private static final String DATA = "data: ";

  private final String host;
  private final Socket socket;
  private final InputStream in;
  private final OutputStream out;
  private String token;
  private String headers = "";
  private boolean sendsKeys;
  private int retries;
  private int retryAfterSeconds;
  private byte[] body = new byte[0];

  public HttpConnection(URI server, String token) {
    this(server, token, SocketFactory.getDefault());
  }

  public HttpConnection(URI server, String token, SocketFactory sockets) {
    try {
      host = server.getHost() + ":" + server.getPort();
      this.token = token;
      socket = sockets.createSocket(server.getHost(), server.getPort());
      socket.setTcpNoDelay(true);
      in = new BufferedInputStream(socket.getInputStream(), BUFFER);
      out = socket.getOutputStream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sends all further requests with another token. */
  public void useToken(String token) {
    this.token = token;
  }

  /** Sends all further requests with these headers, in place of those of an earlier call. */
  public void useHeaders(Map<String, String> values) {
    headers =
        values.entrySet().stream()
            .map(header -> header.getKey() + ": " + header.getValue() + "\r\n")
            .collect(Collectors.joining());
  }

  /** Repeats each further request whose response has {@code Retry-After}, after that time. */
  public HttpConnection withRetries() {
    retries = MAX_RETRIES;
    return this;
  }

  /** Gives each further POST a new {@code Idempotency-Key}. */
  public HttpConnection withKeys() {
    sendsKeys = true;
    return this;
  }

  /**
   * Opens an event stream, and returns the data of its first event that has a text. The stream
   * stays open.
   */
  public String firstEvent(String path, String text) {
    try {
      send("GET", path, null, new byte[0]);
      int status = readHead().status();
      if (status != 200) {
        throw new IllegalStateException("GET " + path + " answered " + status);
      }
      StringBuilder events = new StringBuilder();
      while (events.indexOf(text) < 0 || events.indexOf("\n", events.indexOf(text)) < 0) {
        byte[] chunk = readChunk();
        if (chunk.length == 0) {
          throw new IOException("The stream has ended.");
        }
        events.append(new String(chunk, StandardCharsets.UTF_8));
      }
      int found = events.indexOf(text);
      return events.substring(
          events.lastIndexOf(DATA, found) + DATA.length(), events.indexOf("\n", found));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the {@code Retry-After} of the last response. */
  public Optional<Duration> retryAfter() {
    return Optional.of(Duration.ofSeconds(retryAfterSeconds)).filter(Duration::isPositive);
  }

  /** Sends a request and reads the whole response. Returns its status. */
  public int request(String method, String path, String contentType, byte[] content) {
    try {
      send(method, path, contentType, content);
      Head head = readHead();
      body = head.isChunked() ? readChunks() : in.readNBytes(head.length());
      return head.status();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void send(String method, String path, String contentType, byte[] content)
      throws IOException {
    String head =
        method
            + " "
            + path
            + " HTTP/1.1\r\nHost: "
            + host
            + "\r\n"
            + (token == null ? "" : "Authorization: Bearer " + token + "\r\n")
            + (sendsKeys && method.equals("POST")
                ? "Idempotency-Key: " + UUID.randomUUID() + "\r\n"
                : "")
            + (contentType == null ? "" : "Content-Type: " + contentType + "\r\n")
            + headers
            + "Content-Length: "
            + content.length
            + "\r\n\r\n";
    byte[] headBytes = head.getBytes(StandardCharsets.ISO_8859_1);
    byte[] message = new byte[headBytes.length + content.length];
    System.arraycopy(headBytes, 0, message, 0, headBytes.length);
    System.arraycopy(content, 0, message, headBytes.length, content.length);
    out.write(message);
  }

  /**
   * Sends a request and reads the whole response. Fails if the response has another status than the
   * expected one.
   */
  public void expect(int wanted, String method, String path, String contentType, byte[] content) {
    int status = request(method, path, contentType, content);
    for (int i = 0; i < retries && retryAfterSeconds > 0; i++) {
      LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(retryAfterSeconds));
      status = request(method, path, contentType, content);
    }
    if (status != wanted) {
      throw new IllegalStateException(
          method
              + " "
              + path
              + " answered "
              + status
              + ": "
              + new String(body, StandardCharsets.UTF_8));
    }
  }

  /** Returns the body of the last response. */
  public byte[] body() {
    return body.clone();
  }

  private record Head(int status, int length, boolean isChunked) {}

  private Head readHead() throws IOException {
    int status = Integer.parseInt(readLine().substring(9, 12));
    int length = 0;
    boolean chunked = false;
    retryAfterSeconds = 0;
    for (String line = readLine(); !line.isEmpty(); line = readLine()) {
      String lower = line.toLowerCase(Locale.ROOT);
      if (lower.startsWith("content-length:")) {
        length = Integer.parseInt(lower.substring(15).strip());
      } else if (lower.startsWith("transfer-encoding:")) {
        chunked = lower.contains("chunked");
      } else if (lower.startsWith("retry-after:")) {
        retryAfterSeconds = Integer.parseInt(lower.substring(12).strip());
      }
    }
    return new Head(status, length, chunked);
  }

  private byte[] readChunks() throws IOException {
    ByteArrayOutputStream whole = new ByteArrayOutputStream();
    for (byte[] chunk = readChunk(); chunk.length > 0; chunk = readChunk()) {
      whole.write(chunk);
    }
    return whole.toByteArray();
  }

  private byte[] readChunk() throws IOException {
    // The line break that ends a chunk of a stream may come only with the next chunk.
    String size = readLine();
    byte[] chunk =
        in.readNBytes(Integer.parseInt((size.isEmpty() ? readLine() : size).strip(), 16));
    if (chunk.length == 0) {
      readLine();
    }
    return chunk;
  }

  private String readLine() throws IOException {
    StringBuilder line = new StringBuilder(64);
    for (int c = in.read(); c != '\n'; c = in.read()) {
      if (c < 0) {
        throw new IOException("The server closed the connection.");
      }
      if (c != '\r') {
        line.append((char) c);
      }
    }
    return line.toString();
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
