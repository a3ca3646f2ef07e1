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
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A persistent HTTP/1.1 connection that does as little as possible, so that the client is not the
 * bottleneck. Not thread-safe.
 */
public final class HttpConnection implements AutoCloseable {
  private static final int BUFFER = 16 << 10;
  private static final int MAX_RETRIES = 10;

  private final String host;
  private final Socket socket;
  private final InputStream in;
  private final OutputStream out;
  private String token;
  private boolean sendsKeys;
  private int retries;
  private int retryAfterSeconds;
  private byte[] body = new byte[0];

  public HttpConnection(URI server, String token) {
    try {
      host = server.getHost() + ":" + server.getPort();
      this.token = token;
      socket = new Socket(server.getHost(), server.getPort());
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

  /** Sends a request and reads the whole response. Returns its status. */
  private int request(String method, String path, String contentType, byte[] content) {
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
            + "Content-Length: "
            + content.length
            + "\r\n\r\n";
    byte[] headBytes = head.getBytes(StandardCharsets.ISO_8859_1);
    byte[] message = new byte[headBytes.length + content.length];
    System.arraycopy(headBytes, 0, message, 0, headBytes.length);
    System.arraycopy(content, 0, message, headBytes.length, content.length);
    try {
      out.write(message);
      return readAnswer();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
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

  private int readAnswer() throws IOException {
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
    body = chunked ? readChunks() : in.readNBytes(length);
    return status;
  }

  private byte[] readChunks() throws IOException {
    ByteArrayOutputStream whole = new ByteArrayOutputStream();
    int size;
    do {
      size = Integer.parseInt(readLine().strip(), 16);
      whole.write(in.readNBytes(size));
      readLine();
    } while (size > 0);
    return whole.toByteArray();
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
