package io.restante.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** When a socket counts as waiting or as broken. The watchdog ends the session of a broken one. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WaitTrackingSocketTest {
  private final WaitTrackingSocket socket = new WaitTrackingSocket();
  private Socket server;

  @BeforeEach
  void connect() throws IOException {
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      socket.connect(listener.getLocalSocketAddress());
      server = listener.accept();
    }
  }

  @AfterEach
  void close() throws IOException {
    socket.close();
    server.close();
  }

  @Test
  void socketWaitsOnlyUntilItsAnswerArrives() throws Exception {
    assertThat(socket.waitsLongerThan(Duration.ZERO)).isFalse();

    Future<Integer> read = beginToWait();
    assertThat(socket.waitsLongerThan(Duration.ofMinutes(5))).isFalse();
    server.getOutputStream().write(255);

    assertThat(read.get()).isEqualTo(255);
    assertThat(socket.waitsLongerThan(Duration.ZERO)).isFalse();
    assertThat(socket.isBroken()).isFalse();
  }

  @Test
  void abortFailsTheReadThatWaits() {
    Future<Integer> read = beginToWait();

    socket.abort();

    assertThatThrownBy(read::get).hasCauseInstanceOf(IOException.class);
    assertThat(socket.isBroken()).isTrue();
    assertThat(socket.waitsLongerThan(Duration.ZERO)).isFalse();
  }

  @Test
  void endInPlaceOfAnAnswerBreaksTheSocket() throws IOException {
    server.close();

    assertThat(socket.getInputStream().read()).isEqualTo(-1);
    assertThat(socket.isBroken()).isTrue();
  }

  @Test
  void orderlyCloseDoesNotBreakTheSocket() throws IOException {
    socket.shutdownOutput();
    server.close();

    assertThat(socket.getInputStream().read()).isEqualTo(-1);
    socket.close();
    assertThat(socket.isBroken()).isFalse();
  }

  @Test
  void writeInSeveralPartsArrivesWhole() throws Exception {
    byte[] bytes = new byte[200_000];
    new Random(1).nextBytes(bytes);
    Future<byte[]> received = inBackground(() -> server.getInputStream().readAllBytes());

    socket.getOutputStream().write(bytes, 7, 199_990);
    assertThat(socket.isBroken()).isFalse();
    socket.shutdownOutput();

    assertThat(received.get()).isEqualTo(Arrays.copyOfRange(bytes, 7, 199_997));
  }

  private Future<Integer> beginToWait() {
    Future<Integer> read = inBackground(() -> socket.getInputStream().read());
    await()
        .pollInterval(Duration.ofMillis(1))
        .atMost(Duration.ofSeconds(30))
        .until(() -> socket.waitsLongerThan(Duration.ZERO));
    return read;
  }

  private static <T> Future<T> inBackground(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    new Thread(task).start();
    return task;
  }
}
