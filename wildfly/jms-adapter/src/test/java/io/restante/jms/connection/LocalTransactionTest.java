package io.restante.jms.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.jms.spi.Refusal;
import jakarta.transaction.HeuristicMixedException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalTransactionTest {
  @ParameterizedTest
  @CsvSource({", It has failed.", "No answer., It has failed. No answer."})
  void errorQuotesOnlyAMessageThatExists(String message, String expected) {
    Throwable error =
        LocalTransaction.error(
            Refusal.UNAVAILABLE, "It has failed.", new HeuristicMixedException(message));

    assertThat(error).hasMessage(expected);
  }
}
