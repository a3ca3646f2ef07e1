package io.restante.engine.selector;

import io.restante.access.Protection;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.UnicodeText;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** A condition on the headers and properties of a message. It is immutable. */
public final class Selector {
  /** The most characters of a selector. */
  public static final int MAX_LENGTH = 16_384;

  /** A receive searches for this long, even if its wait is shorter. So it misses no message. */
  public static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(20);

  /** The field that a refusal names. */
  public static final String FIELD = "selector";

  private final String text;
  private final SelectorTerm condition;
  private final Set<String> identifiers;

  private Selector(String text, SelectorTerm condition, Set<String> identifiers) {
    this.text = text;
    this.condition = condition;
    this.identifiers = identifiers;
  }

  /**
   * Reads a selector. Returns nothing if the text is null or blank, because that selects all.
   *
   * @throws ValidationFailedException if it is malformed, too long or too deep
   */
  public static Optional<Selector> parse(String text) {
    return parse(text, parser -> {});
  }

  /**
   * Also refuses {@code TRUE = 0}, as JMS providers do. REST has accepted it, and groups may have
   * it.
   */
  public static Optional<Selector> parseForJms(String text) {
    return parse(
        text,
        parser -> {
          if (parser.comparesUnlikeTypes()) {
            throw new ValidationFailedException(
                FIELD, "must not compare a condition with a number or a text");
          }
        });
  }

  /**
   * Also refuses {@code region = "eu"} and {@code content-language = 'de'}, with which a group
   * would skip each event for good. Stored filters may have them.
   */
  public static Optional<Selector> parseForNewFilter(String text) {
    return parse(
        text,
        parser -> {
          if (parser.wrongQuotes().isPresent()) {
            throw parser.wrongQuotes().get();
          }
        });
  }

  private static Optional<Selector> parse(String text, Consumer<SelectorParser> check) {
    if (text == null || text.isBlank()) {
      return Optional.empty();
    }
    String stripped = text.strip();
    if (stripped.length() > MAX_LENGTH) {
      throw new ValidationFailedException(FIELD, "must have at most 16,384 characters");
    }
    UnicodeText.require(FIELD, stripped);
    SelectorParser parser = new SelectorParser(stripped);
    SelectorTerm condition = parser.selector();
    check.accept(parser);
    return Optional.of(new Selector(stripped, condition, parser.identifiers()));
  }

  /** Returns the selector without the white space around it. */
  public String text() {
    return text;
  }

  /**
   * Returns true if the condition is true. If it is unknown, the message is not selected.
   *
   * @param fields returns the value of an identifier, or null
   */
  public boolean matches(Function<String, Object> fields) {
    return SelectorOperators.isTrue(condition.valueFor(fields));
  }

  /** Returns the text that an identifier must be equal to in each selected message. */
  public Optional<String> requiredText(String identifier) {
    return Optional.ofNullable(condition.requiredTexts().get(identifier));
  }

  /** Returns true if the selector names a protected header. */
  public boolean reads(Protection parts) {
    return identifiers.stream().map(MessageFields::headerOf).anyMatch(parts::hasHeader);
  }
}
