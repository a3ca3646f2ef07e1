package io.restante.access.audit;

import java.util.List;

/** The actions that stored records of release 1 have under another name. */
final class FormerActions {
  /** Each pair has the current name, and then the former one. */
  private static final List<List<String>> NAMES =
      List.of(
          List.of("webhook.register", "wake.register"),
          List.of("webhook.remove", "wake.remove"),
          List.of("mailbox.inconsistent", "mailbox.drift"),
          List.of("queue.inconsistent", "queue.drift"),
          List.of("encryption.read", "sealing.read"));

  private FormerActions() {}

  /** Returns each name with which the records of an action can be stored. */
  static List<String> storedNames(String action) {
    return NAMES.stream()
        .filter(names -> names.contains(action))
        .findFirst()
        .orElse(List.of(action));
  }
}
