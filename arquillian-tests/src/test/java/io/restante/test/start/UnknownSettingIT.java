package io.restante.test.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.FaultServer;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import java.util.Map;
import org.junit.jupiter.api.Test;

@OnFaultServer
class UnknownSettingIT {
  private final OwnServer own = FaultServer.running();

  @Test
  void nodeStartsAndWarnsOnlyOfTheUnknownSetting() {
    try (Redeployment ear = Redeployment.on(own)) {
      Redeployment.Attempt attempt =
          ear.with(
              Map.of("restante.push.alowed-hosts", "127.0.0.1"), () -> own.node(0).awaitReady());

      assertThat(attempt.deployed()).as(attempt.log()).isTrue();
      assertThat(attempt.log().lines().filter(line -> line.contains("The nearest one is")).toList())
          .singleElement()
          .asString()
          .contains("WARN", "restante.push.alowed-hosts", "restante.push.allowed-hosts");
    }
  }
}
