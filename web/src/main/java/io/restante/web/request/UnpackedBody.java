package io.restante.web.request;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.web.connection.SlowClients;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.zip.GZIPInputStream;

/**
 * A request body that is sent with gzip. It is unpacked while it is read. The unpacked bytes count
 * towards the memory for request bodies, as they would if they were sent plain.
 */
final class UnpackedBody extends GZIPInputStream {
  private static final Set<String> GZIP = Set.of("gzip", "x-gzip");

  /** Some clients send the charset in this header. */
  private static final Set<String> PLAIN = Set.of("", "identity", "utf-8", "utf8");

  /** The JDK calls {@link #read} again for each empty member of a file. */
  private static final int MAX_EMPTY_MEMBERS = 16;

  private final IntConsumer memory = SlowClients.reserveUntilAnswered(this::release);
  private int depth;

  private UnpackedBody(InputStream packed) throws IOException {
    super(packed);
  }

  /**
   * Returns the body as it was before its content encoding.
   *
   * @throws RestanteException UNSUPPORTED_MEDIA_TYPE if the encoding is unknown
   */
  static InputStream of(InputStream body, String encoding) {
    String name = encoding.strip().toLowerCase(Locale.ROOT);
    if (PLAIN.contains(name)) {
      return body;
    }
    if (!GZIP.contains(name)) {
      throw new RestanteException(
          ErrorCode.UNSUPPORTED_MEDIA_TYPE,
          "The Content-Encoding of the request body is not supported. Send gzip, or no encoding.");
    }
    try {
      return new UnpackedBody(new EveryMember(body));
    } catch (IOException malformed) {
      throw notGzip();
    }
  }

  @Override
  public int read(byte[] buffer, int offset, int length) {
    if (depth == MAX_EMPTY_MEMBERS) {
      throw notGzip();
    }
    depth++;
    try {
      int read = super.read(buffer, offset, length);
      memory.accept(depth == 1 ? Math.max(0, read) : 0);
      return read;
    } catch (IOException malformed) {
      throw notGzip();
    } finally {
      depth--;
    }
  }

  /** Frees the native memory, which would otherwise wait for the garbage collector. */
  private void release() {
    inf.end();
  }

  private static RestanteException notGzip() {
    return new ValidationFailedException(
        "The request body", "must be complete gzip, as its Content-Encoding says");
  }

  /** Makes the JDK look for a further member, even if no byte of it is buffered. */
  private static final class EveryMember extends FilterInputStream {
    EveryMember(InputStream packed) {
      super(packed);
    }

    @Override
    public int available() {
      return 1;
    }
  }
}
