package io.restante.test.operator;

import static io.restante.test.operator.Steps.steps;

import java.util.Map;
import java.util.stream.Stream;

/**
 * An action that destroys items, and what a {@link Colleague} does between the look and the
 * confirmation. Each of its courses ends with the steps that check what is left. A course holds
 * whether the action is refused, or leaves the other items.
 */
@SuppressWarnings("ImmutableEnumChecker") // The records and the map are immutable.
enum DestructiveAction {
  PURGE_QUEUE(
      new Dialog("queues.purgeQueue", "queues/a", "Purge"),
      "purge a",
      steps(
          Steps.DEAD_LETTER,
          "PUT queues/a {'maxAttempts':5}",
          Steps.SEND_2,
          "LEASE queues/a",
          Steps.send("m3")),
      "1 message",
      "GET queues/a/messages/m3 /state=CANCELLED",
      then(Steps.send("m4"), "GET queues/a/messages/m4 /state=READY"),
      then(
          steps("RETURN queues/a", Steps.REDRIVE),
          "GET queues/a/messages/m1 /state=READY",
          "GET queues/a/messages/m2 /state=READY|SCHEDULED"),
      then(Steps.NEW_QUEUE, "GET queues/a storedMessages=1")),
  DELETE_QUEUE(
      new Dialog("resources.deleteResource", "queues/a", "Delete: Type a to confirm=a"),
      "delete queue a --force",
      steps("PUT queues/a", Steps.SEND_1),
      "1 message",
      "GET queues total=0",
      then(Steps.SEND_2, "GET queues/a storedMessages=2"),
      then("FAIL queues/a", Steps.audited("messages 1 .*")),
      then(Steps.NEW_QUEUE, "GET queues/a storedMessages=1")),
  CANCEL_MESSAGE(
      new Dialog("queues.messageActions", "queues/a/messages/m1", "Cancel message"),
      "message cancel a m1",
      steps("PUT queues/a", Steps.SEND_1),
      "m1",
      "GET queues/a storedMessages=0",
      then(Steps.SEND_2, "GET queues/a/messages/m2 /state=READY"),
      then("LEASE queues/a", "GET queues/a/messages/m1 /state=LEASED"),
      then(Steps.NEW_QUEUE, "GET queues/a storedMessages=1")),
  CANCEL_DEAD_LETTER(
      new Dialog("queues.messageActions", "queues/a?show=dead", "Cancel message"),
      "dead-letters discard a --all",
      Steps.DEAD_LETTER,
      "m1|1 dead letter",
      "GET queues/a storedMessages=0",
      then(steps(Steps.SEND_2, "FAIL queues/a"), "GET queues/a/messages/m2 /state=DEAD_LETTERED"),
      then(steps(Steps.REDRIVE, "FAIL queues/a"), "GET queues/a deadLetterMessages=1"),
      then(
          steps("DELETE queues/a?force=true", Steps.DEAD_LETTER),
          "GET queues/a deadLetterMessages=1")),

  PURGE_TOPIC(
      new Dialog("topics.purgeTopic", "topics/a", "Purge: Up to the position=2"),
      "purge topics/a",
      steps("PUT topics/a", Steps.PUBLISH_1),
      "1 event",
      "GET topics/a storedEvents=0",
      then(Steps.PUBLISH_2, "GET topics/a/events eventId=(m1,)?m2"),
      then("PUT topics/a/groups/g", "GET topics/a storedEvents=1"),
      then(Steps.NEW_TOPIC, "GET topics/a storedEvents=1")),
  DELETE_TOPIC(
      new Dialog("resources.deleteResource", "topics/a", "Delete: Type a to confirm=a"),
      "delete topic a --force",
      Steps.GROUP,
      "1 event and 1 group",
      "GET topics total=0",
      then(Steps.PUBLISH_2, "GET topics/a storedEvents=2"),
      then("PUT topics/a/groups/h", "GET topics/a groups=2"),
      then(Steps.NEW_TOPIC, "GET topics/a storedEvents=1")),
  END_LATEST_EVENTS(
      new Dialog("resources.editResource", "topics/a", "Edit: -Keep the latest event of each key"),
      "set topic a latestPerKey=false",
      steps(Steps.latest("k1", 1), Steps.keyed("k2")),
      "1 latest event",
      "GET topics/a latestEvents=0",
      then(Steps.latest("k3", 3), "GET topics/a latestEvents=3"),
      then("POST topics/a/purge {'through':2}", "GET topics/a latestEvents=2"),
      then(
          steps("DELETE topics/a?force=true", Steps.latest("k1", 3)),
          "GET topics/a latestEvents=1")),
  DELETE_GROUP(
      new Dialog("group.actionsOf", "topics/a/groups/g", "Delete: Type g to confirm=g"),
      "delete group a/g",
      Steps.GROUP,
      "a lag of 1 event and 0 dead letters",
      "GET topics/a groups=0",
      then(Steps.PUBLISH_2, "GET topics/a/groups/g /lag/events=2"),
      then("FAIL topics/a/groups/g", "GET topics/a/groups/g deadLetters=1"),
      then(Steps.NEW_GROUP, "GET topics/a groups=1")),
  SEEK(
      new Dialog("topics.seekGroup", "topics/a/groups/g", "Seek"),
      "seek a/g --after 0",
      Steps.GROUP,
      "skips 0",
      "GET topics/a/groups/g generation=2",
      then(Steps.PUBLISH_2, "GET topics/a/groups/g /lag/events=2"),
      then("FAIL topics/a/groups/g", "GET topics/a/groups/g deadLetters=1"),
      then(Steps.NEW_GROUP, "GET topics/a/groups/g generation=1")),
  DISCARD_EVENTS(
      new Dialog("topics.deadEventActions", "dead-letters?of=topics", "Discard in BROKEN"),
      "dead-letters discard topics/a/groups/g --all",
      Steps.DEAD_EVENT,
      "1 dead letter",
      "GET topics/a/groups/g deadLetters=0",
      then(Steps.OTHER_DEAD_EVENT, "GET topics/a/groups/g/dead-letters eventId=m2"),
      then(
          "POST topics/a/groups/g/dead-letters/redrive {'max':1}; FAIL topics/a/groups/g",
          "GET topics/a/groups/g deadLetters=1"),
      then(
          steps(Steps.NEW_GROUP, "FAIL topics/a/groups/g"), "GET topics/a/groups/g deadLetters=1")),

  DELETE_MAILBOX(
      new Dialog("resources.deleteResource", "mailboxes/a", "Delete: Type a to confirm=a"),
      "delete mailbox a --force",
      Steps.DEVICE_MAIL,
      "1 envelope",
      "GET mailboxes total=0",
      then(Steps.SUBMIT_2, "GET mailboxes/a pendingCount=2"),
      then(Steps.QUARANTINE, Steps.audited("envelopes 0 .* quarantined 1")),
      then(Steps.NEW_DEVICE, "GET mailboxes/a pendingCount=1")),
  DISCARD_ENVELOPE(
      new Dialog("mailboxes.discardEnvelope", "mailboxes/a", "Discard in m1"),
      "mailbox discard a 1",
      Steps.DEVICE_MAIL,
      "m1",
      "GET mailboxes/a pendingCount=0",
      then(Steps.SUBMIT_2, "GET mailboxes/a/envelopes?content=false messageId=m2"),
      then(Steps.QUARANTINE, "GET mailboxes/a quarantinedCount=1"),
      then(Steps.NEW_DEVICE, "GET mailboxes/a pendingCount=1")),
  DISCARD_SENDER(
      new Dialog("mailboxes.discardSender", "mailboxes/a", "Discard all"),
      "mailbox discard a --sender $ADMIN",
      steps(Steps.DEVICE_MAIL, Steps.QUARANTINE, Steps.SUBMIT_2),
      "1 envelope",
      "GET mailboxes/a pendingCount=0",
      then(
          Steps.SUBMIT_2.replace("m2", "m3"),
          "GET mailboxes/a/envelopes?content=false messageId=m3"),
      then(Steps.RELEASE, "GET mailboxes/a/envelopes?content=false messageId=m1(,m2)?"),
      then(steps(Steps.NEW_DEVICE, Steps.SUBMIT_2), "GET mailboxes/a pendingCount=2")),
  DELETE_ENVELOPE(
      new Dialog("mailboxes.quarantineActions", "mailboxes/a", "Delete in m1"),
      "mailbox drop a 1",
      steps(Steps.DEVICE_MAIL, Steps.QUARANTINE),
      "envelope",
      "GET mailboxes/a quarantinedCount=0",
      then(Steps.SUBMIT_2, "GET mailboxes/a pendingCount=1"),
      then(Steps.RELEASE, "GET mailboxes/a pendingCount=1"),
      then(steps(Steps.NEW_DEVICE, Steps.QUARANTINE), "GET mailboxes/a quarantinedCount=1")),
  SHORTEN_RETENTION(
      new Dialog(
          "mailboxes.shortenRetention",
          "mailboxes/a",
          "Shorten retention: Time to live (seconds)=3600 & Preview"),
      "mailbox shorten a 1h",
      Steps.DEVICE_MAIL,
      "0 envelopes",
      Steps.shortened("1"),
      then(Steps.SUBMIT_2, Steps.shortened("0?1?")),
      then(Steps.QUARANTINE, Steps.shortened("0?1?")),
      then(steps(Steps.NEW_DEVICE, Steps.SUBMIT_2), Steps.shortened("0?"))),
  ERASE_DEVICE(
      new Dialog("devices.eraseDevice", "devices/a", "Erase: Type a to confirm=a"),
      "device erase a",
      Steps.DEVICE_MAIL,
      "all that arrives",
      "AWAIT devices/a",
      then(Steps.SUBMIT_2, "AWAIT devices/a"),
      then(Steps.QUARANTINE, "AWAIT devices/a"),
      then(Steps.NEW_DEVICE, "GET devices/a disabledAt=")),

  DELETE_COLLECTION(
      new Dialog("resources.deleteResource", "collections/a", "Delete: Type a to confirm=a"),
      "delete collection a --force",
      Steps.RECORD,
      "1 record",
      "GET collections total=0",
      then(Steps.OTHER_RECORD, "GET collections/a recordCount=2"),
      then(Steps.RECORD, "GET collections/a recordCount=1"),
      then(Steps.NEW_COLLECTION, "GET collections/a recordCount=1")),
  DELETE_RECORD(
      new Dialog("collection.Records", "collections/a", "Delete in lamp"),
      "delete record a lamp",
      Steps.RECORD,
      "lamp",
      "GET collections/a recordCount=0",
      then(Steps.OTHER_RECORD, "GET collections/a/records key=desk"),
      then(Steps.RECORD, "GET collections/a recordCount=1"),
      then(Steps.NEW_COLLECTION, "GET collections/a recordCount=1"));

  /** What happens between the look and the confirmation. */
  enum Meanwhile {
    NOTHING,
    ITEMS_ARRIVE,
    ITEMS_CHANGE,
    RESOURCE_IS_REPLACED
  }

  /**
   * @param function the file and the function of the console that define the dialog
   * @param inputs in the notation of {@link DialogInputs}
   */
  record Dialog(String function, String page, String inputs) {}

  /** The steps between the look and the confirmation, and the checks afterwards. */
  record Course(String steps, String checks) {}

  final Dialog dialog;

  /** The command of restantectl, without its confirmation. */
  final String command;

  final String before;

  /** A pattern for the effect that the dialog and the command state. */
  final String statement;

  private final String done;
  private final Map<Meanwhile, Course> courses;

  /**
   * @param done checks the effect if nothing happens meanwhile
   */
  DestructiveAction(
      Dialog dialog,
      String command,
      String before,
      String statement,
      String done,
      Course arrival,
      Course change,
      Course replacement) {
    this.dialog = dialog;
    this.command = command;
    this.before = before;
    this.statement = statement;
    this.done = done;
    this.courses =
        Map.of(
            Meanwhile.ITEMS_ARRIVE,
            arrival,
            Meanwhile.ITEMS_CHANGE,
            change,
            Meanwhile.RESOURCE_IS_REPLACED,
            replacement);
  }

  Course course(Meanwhile meanwhile) {
    return courses.getOrDefault(meanwhile, new Course("", done));
  }

  static Stream<Dialog> dialogs() {
    return Stream.of(values()).map(action -> action.dialog);
  }

  private static Course then(String meanwhile, String... checks) {
    return new Course(meanwhile, steps(checks));
  }
}
