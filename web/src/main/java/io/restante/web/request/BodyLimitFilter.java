package io.restante.web.request;

import io.restante.engine.body.ByteSemaphore;
import io.restante.engine.body.LargeMessageMemory;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.web.connection.SlowClients;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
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
import java.util.function.LongConsumer;

/**
 * The filter that refuses request bodies that are larger than their route allows. If the header
 * Content-Length is too large, the body is not read. Otherwise the request fails when it reaches
 * the limit. The limit also applies to a body after it was unpacked.
 */
@Provider
@Priority(Priorities.USER)
public class BodyLimitFilter implements ContainerRequestFilter {
  /** A batch of unknown size first reserves this much, so that several of them run at once. */
  private static final int USUAL_BATCH = 8 << 20;

  @Context private ResourceInfo route;
  @Inject private LargeBodies large;

  @Override
  public void filter(ContainerRequestContext request) {
    SlowClients.requireBody();
    String length = request.getHeaderString(HttpHeaders.CONTENT_LENGTH);
    String encoding = request.getHeaderString(HttpHeaders.CONTENT_ENCODING);
    long statedSize = length == null ? 0 : parse(length);
    Limit limit = new Limit(route.getResourceMethod(), encoding == null ? statedSize : 0);
    limit.accept(statedSize);
    if (request.getEntityStream() != null) {
      InputStream body = new LimitedStream(request.getEntityStream(), limit);
      request.setEntityStream(
          encoding == null || EmptyBodyFilter.isEmpty(request)
              ? body
              : new LimitedStream(UnpackedBody.of(body, encoding), limit));
    }
  }

  /** The limit of one request. A body of the usual size needs no look at its target. */
  private final class Limit implements LongConsumer {
    private final long statedSize;
    private final BodyLimit.Large kind;
    private long largest;
    private ByteSemaphore.Share share;

    /** A body up to this size needs no further check. */
    private long checked;

    /** The stated size is 0 if it is unknown. */
    Limit(Method route, long statedSize) {
      BodyLimit declared = route.getAnnotation(BodyLimit.class);
      this.statedSize = statedSize;
      this.kind = declared == null ? BodyLimit.Large.NEVER : declared.large();
      this.largest = limitOf(route);
      this.checked =
          switch (kind) {
            case IN_A_BATCH -> SlowClients.USUAL_SEND;
            case IN_A_TOOL_CALL -> LargeMessageMemory.THRESHOLD_BYTES;
            case NEVER, IF_THE_PATH_ALLOWS -> largest;
          };
    }

    @Override
    public void accept(long bytes) {
      if (bytes <= checked) {
        return;
      }
      if (kind == BodyLimit.Large.IF_THE_PATH_ALLOWS) {
        largest =
            Math.max(largest, large.limitOfTarget(RequestFacts.of(RequestFacts.currentRequest())));
        require(
            bytes,
            largest,
            " with the present payloadLimitBytes of its target. A higher limit only counts if the target exists, and if you have the grant queue:enqueue or topic:publish for it");
      } else {
        require(bytes, largest, "");
      }
      boolean mayEndSoon =
          kind == BodyLimit.Large.IN_A_BATCH && statedSize == 0 && bytes <= USUAL_BATCH;
      checked = mayEndSoon ? USUAL_BATCH : largest;
      if (share != null) {
        // Two requests that hold a share and wait for another one would wait for each other.
        share.release();
      }
      share = large.reserve(statedSize > 0 ? statedSize : checked);
    }
  }

  /** Returns the size of the largest body that a route accepts. */
  public static long limitOf(Method route) {
    BodyLimit declared = route.getAnnotation(BodyLimit.class);
    return declared == null ? BodyLimit.DEFAULT : declared.value();
  }

  /** Returns a body with a lower limit than that of its route. */
  public static InputStream limit(InputStream body, long limit) {
    return new LimitedStream(body, bytes -> require(bytes, limit, ""));
  }

  private static long parse(String length) {
    try {
      return Long.parseLong(length);
    } catch (NumberFormatException e) {
      return Long.MAX_VALUE;
    }
  }

  private static void require(long bytes, long limit, String condition) {
    if (bytes > limit) {
      throw new RestanteException(
          ErrorCode.PAYLOAD_TOO_LARGE,
          "The request body is larger than "
              + limit
              + " bytes, the limit of this path"
              + condition
              + ".");
    }
  }

  private static final class LimitedStream extends FilterInputStream {
    private final LongConsumer limit;
    private long read;

    LimitedStream(InputStream stream, LongConsumer limit) {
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
      limit.accept(read);
    }
  }
}
