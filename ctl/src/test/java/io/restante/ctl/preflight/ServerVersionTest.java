package io.restante.ctl.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerVersionTest {
  @ParameterizedTest
  @CsvSource({
    "10.11.18-MariaDB-0+deb12u1, 10.11.19",
    "10.11.19-MariaDB-0+deb12u1,",
    "11.2.20-MariaDB, 11.4.13",
    "11.4.5-3-MariaDB-enterprise-log, 11.4.13",
    "11.4.13-MariaDB,",
    "11.8.8-MariaDB, 11.8.9",
    "11.8.10-MariaDB,",
    "12.2.9-MariaDB, 12.3.3",
    "12.3.3-MariaDB,",
    "13.1.1-MariaDB,"
  })
  void backupsNeedTheNearestCorrectedVersion(String version, String upgrade) {
    assertThat(
            ServerVersion.parse(version)
                .orElseThrow()
                .upgradeForBackups()
                .map(ServerVersion::toString)
                .orElse(null))
        .isEqualTo(upgrade);
  }

  @Test
  void mySqlAndEarlySeriesAreNotSupported() {
    assertThat(ServerVersion.parse("8.4.3")).isEmpty();
    assertThat(ServerVersion.parse("10.6.22-MariaDB").orElseThrow().isSupported()).isFalse();
    assertThat(ServerVersion.parse("10.11.2-MariaDB").orElseThrow().isSupported()).isTrue();
  }
}
