package io.restante.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.testkit.SplitSearch.Order;
import io.restante.testkit.SplitSearch.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SplitSearchTest {
  @ParameterizedTest
  @EnumSource(names = {"BOTH_BEGIN", "ONE_BEGINS_AND_LOSES_SESSION"})
  void orderIsNecessaryAndSufficient(Scenario scenario) {
    assertThat(SplitSearch.run(scenario, Order.AS_SENT, 4).shortestWay()).isEmpty();
    assertThat(SplitSearch.run(scenario, Order.ANY, 2).shortestWay())
        .anyMatch(event -> event.contains("out of order"));
  }

  @Test
  void replyThatOvertakesTheLosingInitiationIsTheShortestWay() throws IOException {
    SplitSearch.Report report = SplitSearch.run(Scenario.BOTH_BEGIN, Order.ANY, 4);

    assertThat(report.shortestWay()).hasSize(6);
    assertThat(Files.readString(Path.of("README.md"))).contains(report.toString());
  }

  @Test
  void lossDuringCrossingInitiationsSplitsEvenInOrder() throws IOException {
    SplitSearch.Report report =
        SplitSearch.run(Scenario.BOTH_BEGIN_AND_ONE_LOSES_SESSION, Order.AS_SENT, 4);

    assertThat(report.splits()).isPositive();
    assertThat(Files.readString(Path.of("README.md"))).contains(report.toString());
  }

  @ParameterizedTest
  @EnumSource
  @Tag("thorough")
  void readmeHasTheNumbersOfTheSearch(Scenario scenario) throws IOException {
    String row =
        Stream.of(Order.values())
            .map(order -> SplitSearch.run(scenario, order, 4))
            .map(report -> report.splits() + " of " + report.ends())
            .collect(Collectors.joining(" | ", "| `" + scenario + "` | ", " |"));

    assertThat(Files.readAllLines(Path.of("README.md"))).contains(row);
  }
}
