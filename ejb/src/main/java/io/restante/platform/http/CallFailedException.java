package io.restante.platform.http;

import java.io.IOException;

/** A call has got no answer. The message is the name of its {@link HttpFailure}. */
public final class CallFailedException extends IOException {
  private static final long serialVersionUID = 1L;

  private final HttpFailure failure;
  private final boolean sent;

  CallFailedException(HttpFailure failure, boolean sent, Exception cause) {
    super(failure.name(), cause);
    this.failure = failure;
    this.sent = sent;
  }

  public HttpFailure failure() {
    return failure;
  }

  /** Returns false if the server cannot have got the request. */
  public boolean isSent() {
    return sent;
  }
}
