package io.restante.platform.http;

import java.net.SocketTimeoutException;
import javax.net.ssl.SSLException;
import org.apache.hc.core5.http.MessageConstraintException;

/** The reasons why a call got no usable answer. The API shows their names. */
public enum HttpFailure {
  CONNECT_FAILED,
  TLS_FAILED,
  ANSWER_TOO_LARGE,
  TIMEOUT,
  CONNECTION_FAILED;

  /**
   * Returns the reason of an exception.
   *
   * @param connected whether the connection existed, with its TLS handshake
   * @param aborted whether the call was aborted at its time limit
   */
  static HttpFailure of(Exception failure, boolean connected, boolean aborted) {
    if (aborted || failure instanceof SocketTimeoutException) {
      return connected ? TIMEOUT : CONNECT_FAILED;
    }
    if (failure instanceof SSLException) {
      return TLS_FAILED;
    }
    if (!connected) {
      return CONNECT_FAILED;
    }
    return failure instanceof MessageConstraintException ? ANSWER_TOO_LARGE : CONNECTION_FAILED;
  }
}
