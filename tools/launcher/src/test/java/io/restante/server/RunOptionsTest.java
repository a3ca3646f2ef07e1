package io.restante.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RunOptionsTest {
  @Test
  void onlyASettingOfTheServerGetsAWarning() {
    Set<String> properties =
        Set.of("java.home", "restante.demo", "restante.data.dir", "restante.start-restored");

    assertThat(RunOptions.warnings(properties))
        .singleElement()
        .asString()
        .contains("RESTANTE_JAVA_OPTS=-Drestante.start-restored=");
  }

  @Test
  void offsetMovesAllPortsAndNamesOneThatIsInUse() throws IOException {
    int offset = ServerPorts.free().offset();
    RunOptions options = withPorts(0, offset);

    assertThat(options.freePorts())
        .isEqualTo(new ServerPorts(offset, 8080 + offset, 9990 + offset));
    try (ServerSocket management =
        new ServerSocket(9990 + offset, 1, InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(options::freePorts)
          .hasMessageStartingWith("Port " + management.getLocalPort() + " is in use");
    }
  }

  @Test
  void offsetMustFitAndExcludesAPort() {
    assertThat(ServerPorts.parseOffset("--port-offset", " 0 ")).isZero();
    for (String wrong : List.of("-1", "55546", "1e3")) {
      assertThatThrownBy(() -> ServerPorts.parseOffset("--port-offset", wrong))
          .hasMessage("--port-offset is '" + wrong + "', but must be 0 to 55545");
    }
    assertThatThrownBy(() -> withPorts(8181, 100)).hasMessageContaining("only one");
  }

  private static RunOptions withPorts(int http, int offset) {
    Path unused = Path.of("unused");
    return new RunOptions(
        new Distribution(unused), unused, unused, http, OptionalInt.of(offset), false, List.of());
  }
}
