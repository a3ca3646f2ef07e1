package io.restante.topic.group.administration;

import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.selector.Selector;
import io.restante.monitoring.overview.OverviewFinding;
import java.util.Optional;

/** Finds the stored selectors that a new filter may not have, because they skip each event. */
final class WrongQuotes {
  /** The SQL expression for the stored selector of the group {@code g}. */
  static final String SELECTOR = "JSON_VALUE(g.filter, '$.selector')";

  /**
   * The SQL condition for the usual forms: double quotes after a comparison, or a hyphen in a name
   * that is compared with a text. The parser has the last word.
   */
  static final String IS_SUSPECT =
      SELECTOR + " REGEXP '[=>] *\"|[[:alnum:]]-[[:alnum:]_]+ *(=|<>) *'''";

  private WrongQuotes() {}

  static Optional<OverviewFinding> finding(String group, String selector) {
    return Optional.ofNullable(
            RequestDecision.from(() -> Selector.parseForNewFilter(selector)).refusal())
        .map(
            refusal ->
                new OverviewFinding(
                    "WRONG_QUOTES",
                    group,
                    null,
                    null,
                    null,
                    "It skips events, because its %s. Change the filter, and seek back to get the skipped events."
                        .formatted(refusal.getMessage())));
  }
}
