package io.restante.engine.notification;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionCapacityTest {
  @Test
  void defaultsAndTheSettingsOfTheManualCauseNoWarning() {
    assertThat(new ConnectionCapacity(10_000, 4_096).contradictions(0, 1_000)).isEmpty();
    assertThat(new ConnectionCapacity(30_000, 32_768).contradictions(30_000, 12_000)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "10000, 65536, 30000, restante.max-connections is 30000",
    "10000, 65536, 0, restante.stream.maximum is 12000",
    "30000, 16384, 30000, only 16384 files"
  })
  void warningNamesTheContradiction(long listener, long files, long connections, String text) {
    assertThat(new ConnectionCapacity(listener, files).contradictions(connections, 12_000))
        .singleElement()
        .asString()
        .contains(text);
  }

  @ParameterizedTest
  @CsvSource({
    "10000, 65536, 1024, 4000",
    "10000, 65536, 512, 2048",
    "10000, 4096, 1024, 1638",
    "30000, 65536, 4096, 12000",
    "9223372036854775807, 9223372036854775807, 4096, 4000",
    "2147483647, 1048576, 65536, 100000"
  })
  void defaultOfStreamsFollowsTheTightestLimitAndCausesNoWarning(
      long listener, long files, long heapMebibytes, int streams) {
    ConnectionCapacity capacity = new ConnectionCapacity(listener, files);

    assertThat(capacity.affordableStreams(heapMebibytes << 20)).isEqualTo(streams);
    assertThat(capacity.contradictions(0, streams)).isEmpty();
  }
}
