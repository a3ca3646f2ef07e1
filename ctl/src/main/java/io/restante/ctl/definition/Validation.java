package io.restante.ctl.definition;

import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.terminal.Json;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.mailbox.MailboxSettings;
import io.restante.mailbox.Retention;
import java.util.List;
import java.util.Map;

/** Finds the errors of a file that only show beside the state of the server. */
final class Validation {
  private final Definitions file;
  private final Snapshot server;
  private final FileErrors errors;
  private final boolean skipsIncomplete;

  private Validation(Definitions file, Snapshot server, boolean skipsIncomplete) {
    this.skipsIncomplete = skipsIncomplete;
    this.file = file;
    this.server = server;
    this.errors = new FileErrors(file.source());
  }

  /**
   * @throws Failure with the line of each error
   */
  static void check(
      Definitions file, Snapshot server, List<Change> changes, boolean skipsIncomplete) {
    Validation validation = new Validation(file, server, skipsIncomplete);
    file.all().stream()
        .filter(wanted -> wanted.address().kind() != Kind.PUSH)
        .forEach(validation::check);
    changes.stream()
        .filter(change -> change.address().kind() == Kind.PUSH)
        .forEach(validation::push);
    validation.errors.throwIfAny();
  }

  private void check(Definition wanted) {
    ExistingResource present = server.get(wanted.address());
    try {
      Ranges.check(wanted, present);
      switch (wanted.address().kind()) {
        case SCHEDULE -> schedule(wanted, present);
        case GROUP -> group(wanted, present);
        case COLLECTION ->
            require(
                !(wanted.settings().get("protected") instanceof Map<?, ?> parts
                    && parts.containsKey("headers")),
                "protected.headers",
                "must be empty, because records have no headers");
        case FORWARD -> forward(wanted);
        case MAILBOX_FORWARD -> mailboxForward(wanted, present);
        case PRINCIPAL ->
            require(
                present != null || wanted.settings().containsKey("kind"),
                "kind",
                "is required: DEVICE, APPLICATION or OPERATOR");
        default -> {}
      }
      for (Address target : wanted.targets()) {
        // The target of an unchanged sender may be hidden from the caller, or deleted.
        boolean known = present != null && present.targets().contains(target);
        require(
            known || file.has(target) || server.get(target) != null,
            wanted.address().kind().isForward() ? "queue" : "send",
            "names " + target + ", which is neither in the file nor on the server");
      }
    } catch (ValidationFailedException e) {
      errors.add(wanted, e.getMessage());
    }
  }

  /** Only a push that changes needs its secrets. */
  private void push(Change change) {
    try {
      Pushes.body(change);
    } catch (ValidationFailedException e) {
      errors.add(change.wanted(), e.getMessage());
    }
  }

  /** Returns true for a new schedule or target without an item, as an export may have it. */
  static boolean lacksItem(Definition wanted, ExistingResource present) {
    return wanted.address().kind() == Kind.SCHEDULE
        && wanted.settings().containsKey("send")
        && !wanted.hasItem()
        && (present == null || !present.targets().equals(wanted.targets()));
  }

  private void schedule(Definition wanted, ExistingResource present) {
    long plans = Comparison.PLANS.stream().filter(wanted.settings()::containsKey).count();
    require(plans <= 1, "cron, every and at", "exclude each other");
    require(plans == 1 || present != null, "cron, every or at", "is required");
    if (present != null && !wanted.settings().containsKey("send")) {
      return;
    }
    require(wanted.targets().size() == 1, "send", "must name one queue, mailbox or topic");
    Kind target = wanted.targets().get(0).kind();
    Map<?, ?> send = (Map<?, ?>) wanted.settings().get("send");
    if (!wanted.hasItem() && (skipsIncomplete || !lacksItem(wanted, present))) {
      return;
    }
    String content = target == Kind.MAILBOX ? "body" : "payload";
    require(
        send.containsKey(content),
        "send",
        "needs the field %s. A new schedule, target or item needs the whole item".formatted(content)
            + (wanted.hasItem() || file.source() == null
                ? ""
                : ". To apply the rest, add --skip-incomplete"));
    require(target != Kind.TOPIC || send.containsKey("type"), "send", "needs the field type");
    Json.fault(Json.write(send))
        .ifPresent(fault -> require(false, "send.payload", "is no valid JSON: " + fault));
  }

  /** A command has no topic beside its group, so only the server can check this rule. */
  private void group(Definition wanted, ExistingResource present) {
    Definition topic = file.find(wanted.address().parent()).orElse(null);
    if (topic == null) {
      return;
    }
    ExistingResource stored = server.get(topic.address());
    Object names = setting("filterHeaders", topic, stored);
    if (setting("filter", wanted, present) instanceof Map<?, ?> filter
        && filter.get("headers") instanceof Map<?, ?> headers) {
      require(
          names instanceof List<?> known && known.containsAll(headers.keySet()),
          "filter.headers",
          "may only name the filterHeaders of its topic");
    }
  }

  /** Returns the value that a field has after the file is applied, or null. */
  private static Object setting(String field, Definition wanted, ExistingResource present) {
    return wanted
        .settings()
        .getOrDefault(field, present == null ? null : present.settings().get(field));
  }

  private static void forward(Definition wanted) {
    require(wanted.settings().containsKey("queue"), "queue", "is required");
    require(
        !wanted.targets().contains(wanted.address().parent()), "queue", "must not be the source");
    if (wanted.settings().get("prefix") instanceof String prefix) {
      Identifiers.require("prefix", prefix, 64);
    }
  }

  private void mailboxForward(Definition wanted, ExistingResource present) {
    require(present != null || wanted.settings().containsKey("queue"), "queue", "is required");
    Address mailbox = wanted.address().parent();
    // A command has no mailbox beside its forward, so only the server can check these rules.
    file.find(mailbox).ifPresent(defined -> forwardingMailbox(defined, server.get(mailbox)));
  }

  private static void forwardingMailbox(Definition mailbox, ExistingResource present) {
    require(
        present == null || !present.isEnrolled(),
        "forward",
        "is not possible for the mailbox of an enrolled device");
    Object stored =
        present == null
            ? MailboxSettings.defaults().retention().name()
            : present.settings().get("retention");
    require(
        Retention.UNTIL_FINALIZED
            .name()
            .equals(mailbox.settings().getOrDefault("retention", stored)),
        "forward",
        "needs a mailbox with retention: UNTIL_FINALIZED");
  }

  private static void require(boolean valid, String field, String rule) {
    if (!valid) {
      throw new ValidationFailedException(field, rule);
    }
  }
}
