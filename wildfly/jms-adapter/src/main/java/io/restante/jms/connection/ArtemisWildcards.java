package io.restante.jms.connection;

import java.util.regex.Pattern;

/**
 * Finds the wildcards of Artemis in the name of a source. Restante has none, so the consumer would
 * read a new queue or topic, and miss each message that it has meant.
 */
public final class ArtemisWildcards {
  /** The cause and the remedy of a refusal. */
  public static final String ADVICE =
      "Restante has no wildcards. Give each destination its own consumer, or use one topic and a selector";

  private static final Pattern WHOLE_WORD = Pattern.compile("(^|[./])[#*]($|[.?])");

  private ArtemisWildcards() {}

  /** Returns true if a word of a name or an address is {@code #} or {@code *}. */
  public static boolean areIn(String name) {
    return WHOLE_WORD.matcher(name).find();
  }
}
