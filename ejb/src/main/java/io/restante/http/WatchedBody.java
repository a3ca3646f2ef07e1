package io.restante.http;

import java.io.IOException;
import java.io.OutputStream;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.io.entity.HttpEntityWrapper;

/** The body of a request. Until it is written, the server cannot have any part of it. */
public final class WatchedBody extends HttpEntityWrapper {
  private boolean begun;

  public WatchedBody(HttpEntity body) {
    super(body);
  }

  public boolean isBegun() {
    return begun;
  }

  @Override
  public void writeTo(OutputStream connection) throws IOException {
    begun = true;
    super.writeTo(connection);
  }
}
