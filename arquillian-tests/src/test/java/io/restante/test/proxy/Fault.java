package io.restante.test.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;

/**
 * The way in which a {@link FaultProxy} handles a request. Without an answer, it cuts the
 * connection.
 */
public interface Fault {
  /** The request and its answer pass unchanged. */
  Fault NONE = request -> request.answer(request.send());

  /** The server never gets the request. */
  Fault CUT_BEFORE_REQUEST = ProxiedRequest::cut;

  /** The server handles the request, but its answer is lost. */
  Fault CUT_AFTER_ANSWER = ProxiedRequest::send;

  /** The server gets the request twice, and the client gets the second answer. */
  Fault REPEAT =
      request -> {
        request.send();
        request.answer(request.send());
      };

  void apply(ProxiedRequest request) throws IOException, InterruptedException;

  /** Delays the request while the client waits. */
  static Fault delay(Duration delay) {
    return request -> {
      Thread.sleep(delay.toMillis());
      NONE.apply(request);
    };
  }

  /** Cuts the connection and delays the request, so that later requests overtake it. */
  static Fault cutAndDelay(Duration delay) {
    return request -> {
      request.cut();
      Thread.sleep(delay.toMillis());
      request.send();
    };
  }

  /** Answers instead of the server, which never gets the request. */
  static Fault answer(int status, String body) {
    Fault answer = request -> request.answer(status, body.getBytes(UTF_8));
    return answer.withHeader(
        "Content-Type", status < 400 ? "application/json" : "application/problem+json");
  }

  /** Answers larger requests with 413, and passes the others on. */
  static Fault limitBodies(int bytes) {
    return request -> (request.bodyBytes() > bytes ? answer(413, "") : NONE).apply(request);
  }

  /** Returns the same fault with one more header in the answer. */
  default Fault withHeader(String name, String value) {
    return request -> {
      request.exchange().getResponseHeaders().add(name, value);
      apply(request);
    };
  }
}
