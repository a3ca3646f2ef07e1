package io.restante.ctl.definition;

import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.terminal.Texts;

/** Finds the changes that the state of a resource does not allow now. None of them is forced. */
final class ChangePreconditions {
  private ChangePreconditions() {}

  /** Returns why the settings of a thing cannot change, or null. */
  static String ofChange(Change change, Snapshot server) {
    ExistingResource thing = change.present();
    if (thing == null) {
      return null;
    }
    return switch (thing.address().kind()) {
      case QUEUE ->
          change.touches("ordering", "parkedHead", "messageGroups") && content(thing) != null
              ? "ordering, parkedHead and messageGroups need an empty queue. " + content(thing)
              : null;
      case MAILBOX -> change.touches("retention") ? ofRetention(thing, server) : null;
      case GROUP ->
          change.touches("filter", "ordering") && !thing.state().flag("paused")
              ? "filter and ordering need a paused group: restantectl pause group %s/%s --domain %s"
                  .formatted(
                      thing.address().parent().name(),
                      thing.address().name(),
                      thing.address().domain())
              : null;
      case PRINCIPAL -> ofPrincipal(change);
      default -> null;
    };
  }

  /** Returns what a deletion would lose, or null. */
  static String content(ExistingResource thing) {
    return switch (thing.address().kind()) {
      case QUEUE -> holds(thing.count("storedMessages"), "message");
      case MAILBOX ->
          holds(thing.count("pendingCount") + thing.count("quarantinedCount"), "envelope");
      case TOPIC -> holds(thing.count("storedEvents") + thing.count("latestEvents"), "event");
      case COLLECTION -> holds(thing.count("recordCount"), "record");
      // The server deletes a group in any state, so only this check keeps its events.
      case GROUP ->
          holds(
              thing.count("deadLetters") + thing.state().object("lag").number("events"),
              "unfinished or dead event");
      default -> null;
    };
  }

  private static String ofRetention(ExistingResource mailbox, Snapshot server) {
    if (content(mailbox) != null) {
      return "retention needs an empty mailbox. " + content(mailbox);
    }
    return server.get(new Address(Kind.MAILBOX_FORWARD, mailbox.address().names())) == null
        ? null
        : "retention needs a mailbox without a forward.";
  }

  private static String ofPrincipal(Change change) {
    if (change.present().state().has("erasingSince")) {
      return "The principal is being erased. Remove it from the file, or it is created again later.";
    }
    if (change.present().isDisabled()) {
      return "The principal is disabled for good. Remove it from the file, or use another name.";
    }
    return change.touches("kind") ? "The kind of a principal cannot change." : null;
  }

  private static String holds(long number, String noun) {
    return number == 0 ? null : "It has " + Texts.count(number, noun) + ".";
  }
}
