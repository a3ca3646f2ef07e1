package io.restante.ctl.definition;

import io.restante.ctl.terminal.Texts;
import java.util.ArrayList;
import java.util.List;

/** Finds the stored data that a change of settings deletes. The console has the same rules. */
final class Losses {
  private Losses() {}

  /** Returns a sentence for each loss. */
  static List<String> of(Change change) {
    List<String> losses = new ArrayList<>();
    ExistingResource present = change.present();
    if (present == null || change.wanted() == null) {
      return losses;
    }
    switch (change.address().kind()) {
      case TOPIC -> {
        if (endsLatestEvents(change)) {
          add(losses, "This deletes %s for good.", present.count("latestEvents"), "latest event");
        }
        if (keepsFewer(change)) {
          add(
              losses,
              "With these limits, the topic may remove up to %s for good that it would have kept.",
              present.count("storedEvents"),
              "event");
        }
      }
      case GROUP -> {
        if (change.touches("filter", "ordering")) {
          add(
              losses,
              "The group begins again after its checkpoint, which deletes up to %s.",
              present.count("deadLetters"),
              "dead letter");
        }
      }
      default -> {}
    }
    return losses;
  }

  static boolean endsLatestEvents(Change change) {
    return change.present() != null
        && change.touches("latestPerKey")
        && change.present().state().flag("latestPerKey");
  }

  private static boolean keepsFewer(Change change) {
    ExistingResource topic = change.present();
    boolean drops = !"REFUSE".equals(after(change, "whenFull"));
    boolean isOverfull =
        number(change, "maxEvents") <= topic.count("storedEvents")
            || number(change, "maxBytes") <= topic.count("storedBytes");
    return isShorter(change, "retainSeconds")
        || (isShorter(change, "pinSeconds")
            && topic.count("groups") > 0
            && (drops || number(change, "retainSeconds") > 0))
        || (drops && isOverfull && change.touches("whenFull", "maxEvents", "maxBytes"));
  }

  /** A time of 0 is no limit. */
  private static boolean isShorter(Change change, String time) {
    long before = change.present().count(time);
    long after = number(change, time);
    return after > 0 && (before == 0 || after < before);
  }

  private static long number(Change change, String field) {
    return after(change, field) instanceof Number value ? value.longValue() : 0;
  }

  private static Object after(Change change, String field) {
    return change.wanted().settings().getOrDefault(field, change.present().settings().get(field));
  }

  private static void add(List<String> losses, String sentence, long count, String noun) {
    if (count > 0) {
      losses.add(sentence.replace("%s", Texts.count(count, noun)));
    }
  }
}
