package io.restante.test.operator;

import static io.restante.test.operator.Steps.steps;

/**
 * A dialog, what a {@link Colleague} does while it is open, and the outcome of its confirmation.
 * {@code $DOMAIN} and {@code $URL} stand for the domain and a receiver, and {@code $PRINCIPAL} and
 * {@code $NAME} for the id and the name of a principal. A dialog that destroys items is a {@link
 * DestructiveAction}.
 */
enum OutdatedDialog {
  CREATE_QUEUE("resources.createResource", "", "queues", "Create queue: Name=a", "PUT queues/a"),
  CREATE_MAILBOX(
      "resources.createResource", "", "mailboxes", "Create mailbox: Name=a", "PUT mailboxes/a"),
  CREATE_GROUP(
      "new-group.createGroup",
      "PUT topics/a",
      "topics/a",
      "Create group: Name=g",
      "PUT topics/a/groups/g"),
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
  ENROL("devices.enrolDevice", "", "devices", "Enrol device: Name=a", "PUT devices/a"),
  SET_SUBJECT(
      "principals.setSubject",
      "",
      "principals/$PRINCIPAL",
      "Set subject: Subject at the identity provider=a-$DOMAIN",
      "PUT /principals/$PRINCIPAL/subject {'subject':'b-$DOMAIN'}",
      refused("REVISION_CONFLICT", "GET /principals/$PRINCIPAL subject=b-$DOMAIN")),
  CREATE_FORWARD(
      "forwards.createForward",
      "PUT queues/a; PUT queues/b",
      "forwards",
      "Create forward: Source queue=a & Target queue=b",
      Steps.FORWARD),
  EDIT_FORWARD(
      "forwards.forwardActions",
      "PUT queues/a; PUT queues/b; " + Steps.FORWARD,
      "forwards",
      "Edit",
      Steps.OTHER_FORWARD),
  DELETE_FORWARD(
      "forwards.forwardActions",
      "PUT queues/a; PUT queues/b; " + Steps.FORWARD,
      "forwards",
      "Delete",
      Steps.OTHER_FORWARD),
  SET_MAILBOX_FORWARD(
      "mailbox-forwards.setMailboxForward",
      Steps.MAILBOX_AND_QUEUE,
      "mailboxes/a",
      "Set forward: Target queue=b",
      Steps.OTHER_MAILBOX_FORWARD,
      refused(
          "REVISION_CONFLICT",
          "GET mailboxes/a/forward deviceNames=true",
          "DELETE mailboxes/a/forward")),
  EDIT_MAILBOX_FORWARD(
      "mailbox-forwards.setMailboxForward",
      steps(Steps.MAILBOX_AND_QUEUE, Steps.MAILBOX_FORWARD),
      "mailboxes/a",
      "Edit forward",
      Steps.OTHER_MAILBOX_FORWARD,
      refused(
          "REVISION_CONFLICT",
          "GET mailboxes/a/forward deviceNames=true",
          "DELETE mailboxes/a/forward")),
  DELETE_MAILBOX_FORWARD(
      "mailbox-forwards.mailboxForwardActions",
      steps(Steps.MAILBOX_AND_QUEUE, Steps.MAILBOX_FORWARD),
      "mailbox-forwards",
      "Delete forward",
      Steps.OTHER_MAILBOX_FORWARD,
      refused(
          "REVISION_CONFLICT",
          "GET mailboxes/a/forward deviceNames=true",
          "DELETE mailboxes/a/forward")),
  SET_PUSH("pushes.setPush", "PUT queues/a", "queues/a", "Set push: URL=$URL", Steps.PUSH),
  EDIT_PUSH("pushes.setPush", "PUT queues/a; " + Steps.PUSH, "queues/a", "Edit push", Steps.PUSH),
  DELETE_PUSH(
      "pushes.pushActions", "PUT queues/a; " + Steps.PUSH, "queues/a", "Delete push", Steps.PUSH),
  DELETE_SCHEDULE(
      "schedules.changeSchedule",
      "PUT queues/a; PUT schedules/a {'at':'2100-01-01T00:00:00Z','send':{'queue':'a','payload':1}}",
      "schedules/a",
      "Delete: Type a to confirm=a",
      "PUT schedules/a {'catchUp':3}"),
  PAUSE(
      "resources.pauseOrResume",
      "PUT queues/a",
      "queues/a",
      "Pause",
      "POST queues/a/pause",
      effect("GET queues/a paused=true")),
  RESUME(
      "resources.pauseOrResume",
      "PUT queues/a; POST queues/a/pause",
      "queues/a",
      "Resume",
      "POST queues/a/resume",
      effect("GET queues/a paused=false")),
  CHECK(
      "resources.checkAndRepair",
      "PUT queues/a; MISCOUNT a",
      "queues/a",
      "Check",
      steps(Steps.REPAIR, Steps.SEND_1),
      effect("GET queues/a inconsistent=false", "GET queues/a storedMessages=1")),
  REPAIR(
      "resources.checkAndRepair",
      "PUT queues/a; MISCOUNT a",
      "queues/a",
      "Repair",
      steps(Steps.REPAIR, Steps.SEND_1),
      effect("GET queues/a inconsistent=false", "GET queues/a storedMessages=1")),

  SEND(
      "sending.sending",
      "PUT queues/a",
      "queues/a",
      "Send message: Payload=1 & Message id=m2",
      Steps.SEND_1,
      effect("GET queues/a/messages messageId=m1,m2")),
  PUBLISH(
      "sending.sending",
      "PUT topics/a",
      "topics/a",
      "Publish event: Payload=1 & Type=t & Event id=m2",
      Steps.PUBLISH_1,
      effect("GET topics/a/events eventId=m1,m2")),
  SUBMIT(
      "sending.submitEnvelope",
      "PUT mailboxes/a",
      "mailboxes/a",
      "Submit envelope: Body=x & Message id=m2",
      Steps.SUBMIT_1,
      effect("GET mailboxes/a/envelopes?content=false messageId=m1,m2")),

  REDRIVE(
      "queues.redriveQueue",
      Steps.DEAD_LETTER,
      "dead-letters",
      "Redrive in BROKEN",
      steps(Steps.REDRIVE, "FAIL queues/a"),
      effect(
          "GET queues/a/dead-letters/redrive state=DONE,DONE",
          "GET queues/a/dead-letters/redrive redriven=0,1")),
  REDRIVE_SUCCESSOR(
      "queues.redriveQueue",
      Steps.DEAD_LETTER,
      "dead-letters",
      "Redrive in BROKEN",
      steps("DELETE queues/a?force=true", Steps.DEAD_LETTER)),
  STOP_REDRIVE(
      "queues.stopRedrive",
      steps(Steps.DEAD_LETTER, Steps.FULL_TARGET, Steps.MOVE),
      "queues/a",
      "Stop",
      Steps.MOVE,
      effect("GET queues/a/dead-letters/redrive state=RUNNING,DONE", "DELETE queues/a?force=true")),
  RETURN_COPIES(
      "queues.returnCopies",
      Steps.COPY,
      "queues/b",
      "Return to sources",
      steps("ACK queues/b", Steps.SEND_2, "FAIL queues/a", "GET queues/b storedMessages=1"),
      effect("GET queues/b/dead-letters/redrive state=DONE", "GET queues/b storedMessages=1")),
  REDRIVE_MESSAGE(
      "queues.messageActions",
      Steps.DEAD_LETTER,
      "queues/a/messages/m1",
      "Redrive",
      steps(Steps.REDRIVE, "FAIL queues/a")),
  RETURN_MESSAGE(
      "queues.messageActions",
      steps(Steps.COPY, "FAIL queues/b"),
      "queues/b?show=dead",
      "Return to source",
      "POST queues/b/dead-letters/redrive {'max':1}; GET queues/b/dead-letters/redrive state=DONE"),
  PARK_MESSAGE(
      "queues.messageActions",
      steps(
          Steps.DEAD_LETTER,
          "PUT queues/a {'maxDeadLetterMessages':1}",
          Steps.SEND_2,
          "FAIL queues/a"),
      "queues/a/messages/m2",
      "Park",
      steps(
          "POST queues/a/dead-letters/redrive {'max':2,'includePending':true}",
          "GET queues/a/dead-letters/redrive state=DONE")),
  RETRY_FORWARD(
      "forwards.forwardActions",
      steps(
          "PUT queues/a",
          Steps.SEND_1,
          Steps.FULL_TARGET,
          Steps.FORWARD,
          "GET queues/a/forward since=.+"),
      "forwards",
      "Retry now",
      Steps.OTHER_FORWARD),
  RETRY_PUSH(
      "pushes.pushActions",
      steps("PUT queues/a", Steps.SEND_1, Steps.PUSH, "GET queues/a/push since=.+"),
      "queues/a",
      "Retry now",
      Steps.PUSH,
      refused("REVISION_CONFLICT", "DELETE queues/a/push")),

  REPLAY(
      "topics.replayGroup",
      steps(Steps.GROUP, "ACK topics/a/groups/g"),
      "topics/a/groups/g",
      "Replay: Positions=1",
      steps(Steps.NEW_GROUP, "ACK topics/a/groups/g")),
  REDRIVE_EVENTS(
      "topics.deadEventActions",
      Steps.DEAD_EVENT,
      "dead-letters?of=topics",
      "Redrive in BROKEN",
      Steps.OTHER_DEAD_EVENT,
      effect("GET topics/a/groups/g/dead-letters redriven=false")),

  QUARANTINE(
      "mailboxes.quarantineEnvelope",
      steps(Steps.ENVELOPE, "DAMAGE 1"),
      "mailboxes/a",
      "Quarantine in m1",
      steps("DELETE mailboxes/a?force=true", Steps.ENVELOPE),
      refused("REVISION_CONFLICT")),
  RELEASE_ENVELOPE(
      "mailboxes.quarantineActions",
      Steps.QUARANTINED,
      "mailboxes/a",
      "Release in m1",
      "DELETE mailboxes/a/quarantine/1",
      refused("NOT_FOUND", "GET mailboxes/a pendingCount=0")),

  CREATE_SCHEDULE(
      "schedules.createSchedule",
      "PUT queues/a",
      "schedules",
      "Create schedule: Name=a & Cron=0 0 2 1 *"
          + " & Item to send, as JSON={'queue':'a','payload':2} & Preview",
      Steps.SCHEDULE),
  EDIT_SCHEDULE(
      "schedules.changeSchedule",
      steps("PUT queues/a", Steps.SCHEDULE),
      "schedules/a",
      "Edit: Cron=0 0 2 1 * & Preview",
      steps("DELETE schedules/a", Steps.SCHEDULE)),
  REPLACE_ITEM(
      "schedules.replaceItem",
      steps("PUT queues/a", Steps.SCHEDULE),
      "schedules/a",
      "Replace item: Item to send, as JSON={'queue':'a','payload':2}",
      Steps.OTHER_TARGET),
  RUN_SCHEDULE(
      "schedules.scheduleActions",
      steps("PUT queues/a", Steps.SCHEDULE),
      "schedules/a",
      "Run now",
      Steps.OTHER_TARGET),
  BACKFILL(
      "schedules.scheduleActions",
      steps("PUT queues/a", Steps.SCHEDULE),
      "schedules/a",
      "Backfill: From=2026-01-01T00:00 & Before=2026-01-02T00:00",
      Steps.OTHER_TARGET),
  PAUSE_SCHEDULE(
      "schedules.pauseSchedule",
      steps("PUT queues/a", Steps.SCHEDULE),
      "schedules/a",
      "Pause: Note=second",
      "POST schedules/a/pause {'note':'first'}",
      effect("GET schedules/a state=PAUSED", "GET schedules/a note=first")),
  COMPLETE_SAGA(
      "sagas.sagaActions",
      "PUT@0 sagas/a {'data':1}",
      "sagas/a",
      "Complete",
      "PUT@1 sagas/a {'data':2}",
      refused("REVISION_CONFLICT", "GET sagas/a state=RUNNING")),
  CANCEL_SAGA(
      "sagas.sagaActions",
      "PUT@0 sagas/a {'data':1}",
      "sagas/a",
      "Cancel saga",
      "PUT@1 sagas/a {'data':2}",
      refused("REVISION_CONFLICT", "GET sagas/a state=RUNNING")),
  RETRY_INBOX(
      "inbox.actionsOf",
      "DEAD m1; DEAD m2",
      "inbox/a",
      "Retry",
      "DEAD m3",
      effect("GET inbox/a/dead messageId=m3", "GET inbox/a/open messageId=m.,m.")),
  PURGE_INBOX(
      "inbox.actionsOf",
      "DEAD m1; DEAD m2",
      "inbox/a",
      "Purge",
      "DEAD m3; POST inbox/a/dead/retry {'ids':['m1']}",
      effect("GET inbox/a/dead messageId=m3", "GET inbox/a/open messageId=m1")),

  CREATE_PRINCIPAL(
      "principals.createPrincipal",
      "",
      "principals",
      "Create principal: Name=$DOMAIN",
      "POST /principals {'name':'$DOMAIN','kind':'OPERATOR'}",
      refused("CONFLICT", "GET /principals?prefix=$DOMAIN kind=OPERATOR")),
  DISABLE_PRINCIPAL(
      "principals.disablePrincipal",
      "",
      "principals/$PRINCIPAL",
      "Disable for good: Type $NAME to confirm=$NAME",
      Steps.NEW_PRINCIPAL,
      refused("NOT_FOUND", "GET /principals?prefix=$NAME disabledAt=")),
  ERASE_PRINCIPAL(
      "principals.erasePrincipal",
      "",
      "principals/$PRINCIPAL",
      "Erase: Type $NAME to confirm=$NAME",
      Steps.NEW_PRINCIPAL,
      refused("NOT_FOUND", "GET /principals?prefix=$NAME disabledAt=")),
  EDIT_GRANTS(
      "principals.editGrants",
      "",
      "principals/$PRINCIPAL",
      "Edit grants: Add grant",
      "GRANT queue:read",
      refused("REVISION_CONFLICT", "GET /principals/$PRINCIPAL/grants capability=queue:read")),
  REMOVE_GRANT(
      "principals.removeGrant",
      "GRANT queue:read",
      "principals/$PRINCIPAL",
      "Remove grant",
      "GRANT topic:read",
      refused("REVISION_CONFLICT", "GET /principals/$PRINCIPAL/grants capability=topic:read")),
  ISSUE_TOKEN(
      "principals.issueToken",
      "",
      "principals/$PRINCIPAL",
      "Issue token: Label=second",
      "POST /principals/$PRINCIPAL/tokens {'label':'first'}",
      effect(
          "GET /principals/$PRINCIPAL/tokens label=first,second",
          "GET /principals/$PRINCIPAL/tokens revokedAt=")),
  REVOKE_TOKEN(
      "principals.revokeToken",
      "",
      "principals/$PRINCIPAL",
      "Revoke",
      "POST /principals/$PRINCIPAL/tokens",
      effect(
          "GET /principals/$PRINCIPAL/tokens /tokens/0/revokedAt=.+",
          "GET /principals/$PRINCIPAL/tokens /tokens/1/revokedAt="));

  /** The file and the function of the console that define the dialog. */
  final String function;

  final String before;
  final String page;
  final String meanwhile;

  /** The code of the refusal, which leaves no audit record. Null if the request is accepted. */
  final String refusal;

  /** The steps that check the state afterwards. */
  final String checks;

  private final String dialog;

  private record Outcome(String refusal, String checks) {}

  /** Creates a case in which the dialog says "Changed since you looked". */
  OutdatedDialog(String function, String before, String page, String dialog, String meanwhile) {
    this(function, before, page, dialog, meanwhile, refused("REVISION_CONFLICT"));
  }

  /**
   * @param dialog in the notation of {@link DialogInputs}
   */
  OutdatedDialog(
      String function,
      String before,
      String page,
      String dialog,
      String meanwhile,
      Outcome outcome) {
    this.function = function;
    this.before = before;
    this.page = page;
    this.dialog = dialog;
    this.meanwhile = meanwhile;
    this.refusal = outcome.refusal();
    this.checks = outcome.checks();
  }

  private static Outcome refused(String code, String... checks) {
    return new Outcome(code, steps(checks));
  }

  private static Outcome effect(String... checks) {
    return new Outcome(null, steps(checks));
  }

  DialogInputs inputs() {
    return new DialogInputs(dialog);
  }
}
