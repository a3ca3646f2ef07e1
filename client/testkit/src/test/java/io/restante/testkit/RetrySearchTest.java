package io.restante.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.testkit.RetrySearch.Fault;
import io.restante.testkit.RetrySearch.Receiver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RetrySearchTest {
  @Test
  void recordedOutcomesPreventEachFault() {
    assertThat(RetrySearch.run(Receiver.OUTCOMES, RetrySearch.MAX_COPIES)).isEmpty();
  }

  @Test
  void acknowledgementBelowThePositionLosesARejectedMessage() {
    assertThat(
            RetrySearch.run(Receiver.ACKNOWLEDGES_BELOW_POSITION, 2)
                .get(Fault.EARLY_ACKNOWLEDGEMENT))
        .containsExactly("Alice sends copy 1.", "Bob rejects copy 1.", "Bob acknowledges copy 1.");
  }

  @ParameterizedTest
  @EnumSource(names = {"POSITION", "ACKNOWLEDGES_BELOW_POSITION"})
  void readmeHasTheFaultsOfTheSearch(Receiver receiver) throws IOException {
    String faults =
        RetrySearch.run(receiver, RetrySearch.MAX_COPIES).keySet().stream()
            .map(fault -> "`" + fault + "`")
            .collect(Collectors.joining(", ", "| ", " |"));

    assertThat(Files.readAllLines(Path.of("README.md")))
        .anyMatch(
            line -> line.startsWith("| `" + receiver + "` |") && line.endsWith(faults), faults);
  }
}
