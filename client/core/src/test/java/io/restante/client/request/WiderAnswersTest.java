package io.restante.client.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.client.json.JsonObject;
import io.restante.error.ValidationFailedException;
import io.restante.queue.RetryJitter;
import io.restante.queue.RetryPolicy;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A later server may allow more than this client knows. */
class WiderAnswersTest {
  private static final List<String> NUMBERS =
      List.of(
          ("maxAttempts maxStoredMessages maxStoredBytes maxInFlightMessages maxInFlightBytes"
                  + " maxLeaseSeconds retryBaseMillis retryMaxMillis retryFactor"
                  + " maxDeadLetterMessages maxDeadLetterBytes payloadLimitBytes maxInFlightPerKey"
                  + " maxLeasesPerSecond maxEvents maxBytes retainSeconds pinSeconds maxGroups"
                  + " defaultTtlSeconds maxPendingCount maxPendingBytes maxEnvelopeBytes maxWindow"
                  + " maxDeadLetters")
              .split(" ", 0));

  private static final JsonObject OTHERS =
      JsonObject.parse(
          """
          {"retryJitter":"NONE","ordering":"COMPETING","parkedHead":"BLOCK","whenFull":"REFUSE",
           "retention":"UNTIL_FINALIZED","acknowledgements":"FINALIZED","filter":{},
           "filterHeaders":[],"latestPerKey":false,"encrypted":true}
          """);

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, Integer.MAX_VALUE})
  void noNumberInSettingsIsRefused(int value) {
    JsonObject answer = OTHERS;
    for (String field : NUMBERS) {
      answer = answer.with(field, value);
    }
    List<Function<JsonObject, Number>> readers =
        List.of(
            json -> SettingsJson.queue(json).retry().baseMillis(),
            json -> SettingsJson.topic(json).maxGroups(),
            json -> SettingsJson.mailbox(json).maxEnvelopeBytes(),
            json -> SettingsJson.group(json).maxWindow());

    for (Function<JsonObject, Number> reader : readers) {
      assertThat(reader.apply(answer).intValue()).isEqualTo(value);
    }
  }

  @Test
  void valuesOfTheApplicationAreStillChecked() {
    assertThatThrownBy(() -> new RetryPolicy(-1, 1, 2, RetryJitter.NONE))
        .isInstanceOf(ValidationFailedException.class);
  }
}
