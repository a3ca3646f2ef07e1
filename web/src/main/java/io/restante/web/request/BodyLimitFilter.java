package io.restante.web.request;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.web.connection.SlowClients;
import jakarta.annotation.Priority;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.Provider;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;

/**
 * The filter that refuses request bodies that are larger than their route allows. If the header
 * Content-Length is too large, the body is not read. Otherwise the request fails when it reaches
 * the limit. The limit also applies to a body after it was unpacked.
 */
@Provider
@Priority(Priorities.USER)
public class BodyLimitFilter implements ContainerRequestFilter {
  @Context private ResourceInfo route;

  @Override
  public void filter(ContainerRequestContext request) {
    SlowClients.requireBody();
    long limit = limitOf(route.getResourceMethod());
    String length = request.getHeaderString(HttpHeaders.CONTENT_LENGTH);
    if (length != null && isAbove(length, limit)) {
      throw tooLarge(limit);
    }
    if (request.getEntityStream() != null) {
      InputStream body = new LimitedStream(request.getEntityStream(), limit);
      String encoding = request.getHeaderString(HttpHeaders.CONTENT_ENCODING);
      request.setEntityStream(
          encoding == null || EmptyBodyFilter.isEmpty(request)
              ? body
              : new LimitedStream(UnpackedBody.of(body, encoding), limit));
    }
  }

  /** Returns the size of the largest body that a route accepts. */
  public static long limitOf(Method route) {
    BodyLimit declared = route.getAnnotation(BodyLimit.class);
    return declared == null ? BodyLimit.DEFAULT : declared.value();
  }

  /** Returns a body with a lower limit than that of its route. */
  public static InputStream limit(InputStream body, long limit) {
    return new LimitedStream(body, limit);
  }

  private static boolean isAbove(String length, long limit) {
    try {
      return Long.parseLong(length) > limit;
    } catch (NumberFormatException e) {
      return true;
    }
  }

  private static RestanteException tooLarge(long limit) {
    return new RestanteException(
        ErrorCode.PAYLOAD_TOO_LARGE,
        "The request body is larger than " + limit + " bytes, the limit of this path.");
  }

  private static final class LimitedStream extends FilterInputStream {
    private final long limit;
    private long read;

    LimitedStream(InputStream stream, long limit) {
      super(stream);
      this.limit = limit;
    }

    @Override
    public int read() throws IOException {
      int value = super.read();
      count(value < 0 ? 0 : 1);
      return value;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      int bytes = super.read(buffer, offset, length);
      count(Math.max(0, bytes));
      return bytes;
    }

    /**
     * Does nothing. The stream of the server would read the rest of the request, and the response
     * to a request that is too large would wait for it.
     */
    @Override
    public void close() {}

    private void count(int bytes) {
      read += bytes;
      if (read > limit) {
        throw tooLarge(limit);
      }
    }
  }
}
