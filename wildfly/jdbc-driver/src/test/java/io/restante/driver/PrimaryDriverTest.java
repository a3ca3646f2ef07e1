package io.restante.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which hosts are tried, and in which order. Each host closes its connections at once. */
class PrimaryDriverTest {
  private final List<ServerSocket> listeners = new ArrayList<>();
  private final List<String> tried = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() throws IOException {
    for (ServerSocket listener : listeners) {
      listener.close();
    }
  }

  @Test
  void urlOfAnotherDatabaseIsLeftToOtherDrivers() throws IOException, SQLException {
    String url = "jdbc:postgresql://" + host("a") + "/shop";

    assertThat(new PrimaryDriver().acceptsURL(url)).isFalse();
    assertThat(new PrimaryDriver().connect(url, null)).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "sequential:", "loadbalance:"})
  void eachHostIsTriedOnceInTheOrderOfTheUrl(String mode) throws IOException {
    failToConnect(mode + "//" + host("a") + "," + host("b") + "," + host("c"));

    assertThat(tried).containsExactly("a", "b", "c");
  }

  @Test
  void errorNamesTheFailureOfEachHost() throws IOException {
    List<String> hosts = List.of(host("a"), host("b"));

    assertThatThrownBy(
            () -> new PrimaryDriver().connect("jdbc:mariadb://" + String.join(",", hosts), null))
        .hasMessageContainingAll(hosts.get(0) + ": ", hosts.get(1) + ": ");
  }

  @Test
  void replicaOfAReplicationUrlIsNotTried() throws IOException {
    failToConnect("replication://" + host("primary") + "," + host("replica"));

    assertThat(tried).containsExactly("primary");
  }

  @Test
  void failedLoginLeavesNoSocketWithTheThread() throws IOException {
    failToConnect("//" + host("a"));

    assertThat(WatchedSockets.last()).isEmpty();
  }

  private static void failToConnect(String hosts) {
    assertThatThrownBy(
            () ->
                new PrimaryDriver()
                    .connect("jdbc:mariadb:" + hosts + "/restante", new Properties()))
        .isInstanceOfSatisfying(
            SQLException.class, failure -> assertThat(failure.getSQLState()).startsWith("08"));
  }

  /** Starts a host. Returns its address. */
  private String host(String name) throws IOException {
    ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    listeners.add(listener);
    new Thread(() -> closeConnections(listener, name)).start();
    return "127.0.0.1:" + listener.getLocalPort();
  }

  private void closeConnections(ServerSocket listener, String name) {
    try {
      while (true) {
        Socket connection = listener.accept();
        tried.add(name);
        connection.close();
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }
}
