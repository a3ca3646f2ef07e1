package io.restante.test.operator;

import java.util.List;

/**
 * A dialog, and what a colleague does while it is open. A request has the form {@code METHOD path
 * body}, with a path in the domain. {@code $DOMAIN} and {@code $URL} stand for the domain and a
 * receiver, and {@code $PRINCIPAL} for the id of a principal.
 */
enum OutdatedDialog {
  CREATE_QUEUE("resources.createResource", "", "queues", "Create queue: Name=a", "PUT queues/a"),
  CREATE_MAILBOX(
      "resources.createResource", "", "mailboxes", "Create mailbox: Name=a", "PUT mailboxes/a"),
  EDIT_CHANGED(
      "resources.editResource",
      "PUT queues/a",
      "queues/a",
      "Edit: Attempts=2",
      "PUT queues/a {'maxAttempts':3}"),
  EDIT_DELETED(
      "resources.editResource", "PUT queues/a", "queues/a", "Edit: Attempts=2", "DELETE queues/a"),
  PROTECT(
      "protection.protect",
      "PUT topics/a",
      "topics/a",
      "Protect: Fields=/x",
      "PUT topics/a {'protected':{'fields':['/y']}}"),
  DELETE_QUEUE(
      "resources.deleteResource",
      "PUT queues/a; POST queues/a/messages {'messageId':'1','payload':1}",
      "queues/a",
      "Delete: Type a to confirm=a",
      "POST queues/a/messages {'messageId':'2','payload':1}"),
  DELETE_MAILBOX(
      "resources.deleteResource",
      "PUT mailboxes/a; POST mailboxes/a/envelopes {'messageId':'1','body':'eA=='}",
      "mailboxes/a",
      "Delete: Type a to confirm=a",
      "POST mailboxes/a/envelopes {'messageId':'2','body':'eA=='}"),
  DELETE_TOPIC(
      "resources.deleteResource",
      "PUT topics/a; PUT topics/a/groups/g",
      "topics/a",
      "Delete: Type a to confirm=a",
      "POST topics/a/events {'eventId':'1','type':'t','payload':1}"),
  DELETE_COLLECTION(
      "resources.deleteResource",
      "PUT collections/a; PUT collections/a/records/k {'value':1}",
      "collections/a",
      "Delete: Type a to confirm=a",
      "PUT collections/a/records/k {'value':2}"),
  DELETE_GROUP(
      "group.actionsOf",
      "PUT topics/a; PUT topics/a/groups/g",
      "topics/a/groups/g",
      "Delete: Type g to confirm=g",
      "DELETE topics/a/groups/g; PUT topics/a/groups/g"),
  PURGE_QUEUE(
      "queues.purgeQueue",
      "PUT queues/a; POST queues/a/messages {'messageId':'1','payload':1}",
      "queues/a",
      "Purge",
      "DELETE queues/a?force=true; PUT queues/a"),
  ENROL("devices.enrolDevice", "", "devices", "Enrol device: Name=a", "PUT devices/a"),
  ERASE(
      "devices.eraseDevice",
      "PUT devices/a",
      "devices/a",
      "Erase: Type a to confirm=a",
      "DELETE devices/a; AWAIT devices/a; PUT devices/a"),
  SET_SUBJECT(
      "principals.setSubject",
      "",
      "principals/$PRINCIPAL",
      "Set subject: Subject at the identity provider=a-$DOMAIN",
      "PUT /principals/$PRINCIPAL/subject {'subject':'b-$DOMAIN'}"),
  CREATE_FORWARD(
      "forwards.createForward",
      "PUT queues/a; PUT queues/b",
      "forwards",
      "Create forward: Source queue=a, Target queue=b",
      Requests.FORWARD),
  EDIT_FORWARD(
      "forwards.forwardActions",
      "PUT queues/a; PUT queues/b; " + Requests.FORWARD,
      "forwards",
      "Edit",
      Requests.OTHER_FORWARD),
  DELETE_FORWARD(
      "forwards.forwardActions",
      "PUT queues/a; PUT queues/b; " + Requests.FORWARD,
      "forwards",
      "Delete",
      Requests.OTHER_FORWARD),
  SET_PUSH("pushes.setPush", "PUT queues/a", "queues/a", "Set push: URL=$URL", Requests.PUSH),
  EDIT_PUSH(
      "pushes.setPush", "PUT queues/a; " + Requests.PUSH, "queues/a", "Edit push", Requests.PUSH),
  DELETE_PUSH(
      "pushes.pushActions",
      "PUT queues/a; " + Requests.PUSH,
      "queues/a",
      "Delete push",
      Requests.PUSH),
  DELETE_SCHEDULE(
      "schedules.changeSchedule",
      "PUT queues/a; PUT schedules/a {'at':'2100-01-01T00:00:00Z','send':{'queue':'a','payload':1}}",
      "schedules/a",
      "Delete: Type a to confirm=a",
      "PUT schedules/a {'catchUp':3}");

  private static final class Requests {
    static final String FORWARD = "PUT queues/a/forward {'domain':'$DOMAIN','queue':'b'}";
    static final String OTHER_FORWARD =
        "PUT queues/a/forward {'domain':'$DOMAIN','queue':'b','prefix':'p'}";
    static final String PUSH = "PUT queues/a/push {'url':'$URL'}";
  }

  /** The file and the function of the console that define the dialog. */
  final String function;

  final String before;
  final String page;
  final String meanwhile;
  private final String dialog;

  /**
   * @param dialog the button that opens it, and after a colon the values of its fields
   */
  OutdatedDialog(String function, String before, String page, String dialog, String meanwhile) {
    this.function = function;
    this.before = before;
    this.page = page;
    this.dialog = dialog;
    this.meanwhile = meanwhile;
  }

  String button() {
    return dialog.split(": ", 2)[0];
  }

  /** Returns the inputs, each as {@code label=value}. */
  List<String> inputs() {
    return dialog.contains(": ") ? List.of(dialog.split(": ", 2)[1].split(", ", -1)) : List.of();
  }
}
