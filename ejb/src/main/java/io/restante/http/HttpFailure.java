package io.restante.http;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import javax.net.ssl.SSLException;
import org.apache.hc.client5.http.ConnectTimeoutException;
import org.apache.hc.client5.http.HttpHostConnectException;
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
   * @param aborted whether the call was aborted at its time limit
   */
  public static HttpFailure of(IOException failure, boolean aborted) {
    if (failure instanceof ConnectTimeoutException
        || failure instanceof HttpHostConnectException
        || failure instanceof UnknownHostException) {
      return CONNECT_FAILED;
    }
    if (aborted || failure instanceof SocketTimeoutException) {
      return TIMEOUT;
    }
    if (failure instanceof SSLException) {
      return TLS_FAILED;
    }
    return failure instanceof MessageConstraintException ? ANSWER_TOO_LARGE : CONNECTION_FAILED;
  }
}
