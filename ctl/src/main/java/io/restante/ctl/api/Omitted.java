package io.restante.ctl.api;

import io.restante.client.json.JsonObject;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Texts;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The kinds that an export leaves out, or that a prune keeps. Applications create some of them, so
 * no file knows them all.
 *
 * @param devices whether it has the principals of the kind {@code DEVICE}
 */
public record Omitted(Set<Kind> kinds, boolean devices) {

  public static final Omitted NOTHING = new Omitted(Set.of(), false);
  public static final String WORDS =
      "queues, mailboxes, topics, groups, collections, schedules, principals, devices";

  public static Omitted parse(List<String> words) {
    List<String> known = List.of(WORDS.split(", ", -1));
    Set<Kind> kinds = EnumSet.noneOf(Kind.class);
    boolean devices = false;
    for (String word : words) {
      if (word.strip().matches("(?i)devices?")) {
        devices = true;
      } else {
        kinds.add(
            Kind.named(word.strip())
                .filter(kind -> known.contains(kind.plural()))
                .orElseThrow(
                    () ->
                        Failure.invalid(
                            "This option does not take the kind "
                                + word
                                + ". "
                                + Texts.suggestion(word, known))));
      }
    }
    return new Omitted(kinds, devices);
  }

  /** A group, a forward and a push go with their topic, queue or mailbox. */
  public boolean has(Address address, JsonObject state) {
    return kinds.contains(address.kind())
        || switch (address.kind()) {
          case PRINCIPAL -> devices && "DEVICE".equals(state.text("kind"));
          case GROUP, FORWARD, MAILBOX_FORWARD, PUSH -> has(address.parent(), state);
          default -> false;
        };
  }
}
