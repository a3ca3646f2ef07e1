package io.restante.platform.http;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;

/**
 * Ignores failed writes, so that the HTTP client can read an early response. A server may answer
 * and close before it has read a large body. The HTTP client and TLS would then give up at the
 * failed write, although the answer has arrived. With this socket they go on to read it. If there
 * is no answer, the read fails.
 */
final class EarlyResponseSocket extends Socket {
  private volatile boolean broken;

  @Override
  public OutputStream getOutputStream() throws IOException {
    return new FilterOutputStream(super.getOutputStream()) {
      @Override
      public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) {
        try {
          if (!broken) {
            out.write(bytes, offset, length);
          }
        } catch (IOException closedByTheServer) {
          broken = true;
        }
      }
    };
  }
}
