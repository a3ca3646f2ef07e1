package io.restante.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.BindException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class HttpFailureTest {
  static Stream<IOException> failures() {
    return Stream.of(
        new NoRouteToHostException("No route to host"),
        new SocketException("Network is unreachable"),
        new SocketException("Connection reset"),
        new BindException("Cannot assign requested address"),
        new SocketTimeoutException(),
        new UnknownHostException());
  }

  @ParameterizedTest
  @MethodSource("failures")
  void eachFailureBeforeTheConnectionExistsIsConnectFailed(IOException failure) {
    assertThat(HttpFailure.of(failure, false, false)).isEqualTo(HttpFailure.CONNECT_FAILED);
    assertThat(HttpFailure.of(failure, false, true)).isEqualTo(HttpFailure.CONNECT_FAILED);
    assertThat(HttpFailure.of(failure, true, false)).isNotEqualTo(HttpFailure.CONNECT_FAILED);
    assertThat(HttpFailure.of(failure, true, true)).isEqualTo(HttpFailure.TIMEOUT);
  }
}
