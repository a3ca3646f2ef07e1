package io.restante.ctl.api;

import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Texts;
import io.restante.identifier.Identifiers;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The kinds of things that have a name, in the order in which they can be created. */
public enum Kind {
  DOMAIN("domains", "/domains/{}"),
  QUEUE("queues", "/domains/{}/queues/{}"),
  MAILBOX("mailboxes", "/domains/{}/mailboxes/{}"),
  TOPIC("topics", "/domains/{}/topics/{}"),
  COLLECTION("collections", "/domains/{}/collections/{}"),
  GROUP("groups", "/domains/{}/topics/{}/groups/{}"),
  PRINCIPAL("principals", "/principals/{}"),
  FORWARD("forwards", "/domains/{}/queues/{}/forward"),
  MAILBOX_FORWARD("mailbox-forwards", "/domains/{}/mailboxes/{}/forward"),
  /** Its path is below that of a queue or a group. */
  PUSH("pushes", "/push"),
  SCHEDULE("schedules", "/domains/{}/schedules/{}"),
  SAGA("sagas", "/domains/{}/sagas/{}");

  private final String plural;
  private final String template;

  Kind(String plural, String template) {
    this.plural = plural;
    this.template = template;
  }

  /** Returns the kind for a word in the singular or the plural. */
  public static Optional<Kind> named(String word) {
    return Stream.of(values())
        .filter(kind -> kind.plural.equalsIgnoreCase(word) || kind.word().equalsIgnoreCase(word))
        .findFirst();
  }

  /** Returns the kind for a word, which must be one of those that a command supports. */
  public static Kind among(List<Kind> supported, String word) {
    return named(word)
        .filter(supported::contains)
        .orElseThrow(
            () ->
                Failure.invalid(
                    "This command does not take the kind %s. %s"
                        .formatted(
                            word,
                            Texts.suggestion(word, supported.stream().map(Kind::word).toList()))));
  }

  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public String plural() {
    return plural;
  }

  /** Returns the field of a list that has its items. */
  public String listField() {
    return this == MAILBOX_FORWARD ? FORWARD.plural : plural;
  }

  public boolean isForward() {
    return this == FORWARD || this == MAILBOX_FORWARD;
  }

  /** Returns the field that has the name in an item of the list. */
  public String nameField() {
    return switch (this) {
      case FORWARD -> "source";
      case MAILBOX_FORWARD -> "mailbox";
      case PRINCIPAL -> "name";
      default -> word();
    };
  }

  String template() {
    return template;
  }

  int longestName() {
    return switch (this) {
      case TOPIC, GROUP -> 60;
      case SCHEDULE, SAGA -> 100;
      default -> Identifiers.MAX_LENGTH;
    };
  }
}
