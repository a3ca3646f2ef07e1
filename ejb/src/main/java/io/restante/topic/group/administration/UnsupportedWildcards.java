package io.restante.topic.group.administration;

import io.restante.content.Payloads;
import io.restante.error.ValidationFailedException;
import io.restante.monitoring.overview.OverviewFinding;
import io.restante.topic.EventFilter;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds the wildcards of other brokers in a filter. They match only themselves here, so the group
 * would skip the events that they mean. {@link EventFilter} accepts them, because stored filters
 * must stay readable.
 */
final class UnsupportedWildcards {
  /**
   * Matches the JSON of a pattern, in Java and in MariaDB. It finds a {@code *} before the end, the
   * regular expression {@code .*}, and a whole segment that is a wildcard of AMQP, NATS, MQTT or
   * SQL. A lone {@code +} or {@code %} is more likely the value of a header.
   */
  private static final String WILDCARD =
      "[*][^\"]|\"[.][*]\"|[./][#>+%][./\"]|\"[#>+%][./]|\"[#>]\"";

  private static final Pattern IN_JAVA = Pattern.compile(WILDCARD);

  /** The SQL condition that the stored filter of the group {@code g} has such a wildcard. */
  static final String IN_STORED_FILTER =
      "JSON_EXTRACT(g.filter, '$.types', '$.keys', '$.headers.*') REGEXP '" + WILDCARD + "'";

  private static final String FORMS =
      "A pattern is a whole value, or its beginning and a final *, such as order.*. For anything"
          + " else, use filter.selector, such as JMSType LIKE '%.created'";

  private UnsupportedWildcards() {}

  /**
   * @throws ValidationFailedException if a pattern of the filter has such a wildcard
   */
  static void requireNone(EventFilter filter) {
    requireNone("filter.types", filter.types());
    requireNone("filter.keys", filter.keys());
    filter.headers().values().forEach(patterns -> requireNone("filter.headers", patterns));
  }

  static OverviewFinding finding(String group) {
    return new OverviewFinding(
        "UNSUPPORTED_WILDCARD",
        group,
        null,
        null,
        null,
        "Its filter has a wildcard that Restante does not have, so it skips events. "
            + FORMS
            + ". Change the filter, and seek back to get the skipped events.");
  }

  private static void requireNone(String field, List<String> patterns) {
    if (patterns.stream().map(Payloads::quote).anyMatch(IN_JAVA.asPredicate())) {
      throw new ValidationFailedException(
          field, "has a wildcard that Restante does not have. " + FORMS);
    }
  }
}
