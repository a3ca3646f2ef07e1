package io.restante.platform.http;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.MessageConstraintException;
import org.apache.hc.core5.http.ParseException;
import org.apache.hc.core5.http.ProtocolException;
import org.apache.hc.core5.http.impl.DefaultContentLengthStrategy;
import org.apache.hc.core5.http.io.HttpMessageParser;
import org.apache.hc.core5.http.io.SessionInputBuffer;
import org.apache.hc.core5.http.message.BasicClassicHttpResponse;
import org.apache.hc.core5.http.message.BasicLineParser;
import org.apache.hc.core5.http.message.LineParser;
import org.apache.hc.core5.http.message.StatusLine;
import org.apache.hc.core5.util.CharArrayBuffer;

/**
 * Parses the status line and the headers of an HTTP response, and tolerates broken headers. A
 * complete status line counts, whatever follows. If the headers are too long, cut off or
 * contradictory, the response has no body, and its connection is not used again.
 */
final class LenientResponseParser implements HttpMessageParser<ClassicHttpResponse> {
  /** The limit for a head, and for each of its lines. */
  static final int MAX_BYTES = 64 << 10;

  private static final int MAX_HEADERS = 256;

  /** Some servers send empty lines, or the rest of the last body, before a status line. */
  private static final int MAX_LINES_BEFORE = 10;

  private static final LineParser LINES = BasicLineParser.INSTANCE;

  /** Returns null if the server has closed the connection without a word. */
  @Override
  public ClassicHttpResponse parse(SessionInputBuffer buffer, InputStream in)
      throws IOException, HttpException {
    StatusLine status = statusLine(buffer, in);
    if (status == null) {
      return null;
    }
    ClassicHttpResponse answer = new BasicClassicHttpResponse(status.getStatusCode());
    answer.setVersion(status.getProtocolVersion());
    try {
      readHeaders(answer, buffer, in);
      DefaultContentLengthStrategy.INSTANCE.determineLength(answer);
    } catch (IOException | HttpException broken) {
      if (answer.getCode() < HttpStatus.SC_OK) {
        throw broken;
      }
      answer.removeHeaders(HttpHeaders.TRANSFER_ENCODING);
      answer.removeHeaders(HttpHeaders.CONTENT_LENGTH);
      answer.removeHeaders(HttpHeaders.CONNECTION);
      answer.addHeader(HttpHeaders.CONTENT_LENGTH, "0");
      answer.addHeader(HttpHeaders.CONNECTION, "close");
    }
    return answer;
  }

  private static StatusLine statusLine(SessionInputBuffer buffer, InputStream in)
      throws IOException, HttpException {
    for (int skipped = 0; skipped <= MAX_LINES_BEFORE; skipped++) {
      CharArrayBuffer line = new CharArrayBuffer(64);
      if (buffer.readLine(line, in) < 0) {
        if (skipped == 0) {
          return null;
        }
        break;
      }
      if (line.toString().stripLeading().startsWith("HTTP/")) {
        return LINES.parseStatusLine(line);
      }
    }
    throw new ProtocolException("The answer has no status line.");
  }

  private static void readHeaders(
      ClassicHttpResponse answer, SessionInputBuffer buffer, InputStream in) throws IOException {
    int bytes = 0;
    for (int lines = 0; lines <= MAX_HEADERS && bytes <= MAX_BYTES; lines++) {
      CharArrayBuffer line = new CharArrayBuffer(64);
      if (buffer.readLine(line, in) < 0) {
        throw new ConnectionClosedException();
      }
      if (line.isEmpty()) {
        return;
      }
      bytes += line.length();
      header(line).ifPresent(answer::addHeader);
    }
    throw new MessageConstraintException("The head of the answer is too large.");
  }

  /** Returns nothing for a malformed or folded line. No header that Restante reads needs one. */
  private static Optional<Header> header(CharArrayBuffer line) {
    try {
      return Optional.of(LINES.parseHeader(line));
    } catch (ParseException malformed) {
      return Optional.empty();
    }
  }
}
