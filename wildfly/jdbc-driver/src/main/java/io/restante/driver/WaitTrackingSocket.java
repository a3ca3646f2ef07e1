package io.restante.driver;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.time.Duration;

/**
 * A socket that tells other threads how long its user has been waiting in a read or a write. One
 * thread at a time uses it.
 */
final class WaitTrackingSocket extends Socket {

  /** A large write goes in parts, so that a slow network is not taken for a silent one. */
  private static final int WRITE_BYTES = 64 * 1024;

  /** The time when the current wait began, or when the socket was closed. */
  private volatile long since;

  private volatile boolean waiting;
  private volatile boolean broken;

  /** Returns true if a read or write has been waiting for longer than the limit. */
  boolean waitsLongerThan(Duration limit) {
    return waiting && !isClosed() && age().compareTo(limit) > 0;
  }

  /** Returns the time since the current wait began, or since the socket was closed. */
  Duration age() {
    return Duration.ofNanos(System.nanoTime() - since);
  }

  /** Returns true if a read or write has failed, so that the server may have a request. */
  boolean isBroken() {
    return broken;
  }

  /** Closes the socket under its user, whose read or write then fails. */
  void abort() {
    broken = true;
    try {
      close();
    } catch (IOException e) {
      // The socket counts as closed all the same.
    }
  }

  @Override
  public synchronized void close() throws IOException {
    if (!isClosed()) {
      since = System.nanoTime();
      super.close();
    }
  }

  @Override
  public InputStream getInputStream() throws IOException {
    return new FilterInputStream(super.getInputStream()) {
      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
      }

      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        int read = -1;
        beginWait();
        try {
          read = in.read(bytes, offset, length);
          return read;
        } finally {
          endWait(read >= 0);
        }
      }
    };
  }

  @Override
  public OutputStream getOutputStream() throws IOException {
    return new FilterOutputStream(super.getOutputStream()) {
      @Override
      public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        int written = 0;
        try {
          while (written < length) {
            int part = Math.min(WRITE_BYTES, length - written);
            beginWait();
            out.write(bytes, offset + written, part);
            written += part;
          }
        } finally {
          endWait(written == length);
        }
      }
    };
  }

  private void beginWait() {
    since = System.nanoTime();
    waiting = true;
  }

  /** In an orderly close, Connector/J shuts the output down and then reads until that fails. */
  private void endWait(boolean succeeded) {
    waiting = false;
    if (!succeeded && !isOutputShutdown()) {
      broken = true;
    }
  }
}
