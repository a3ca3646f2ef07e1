package io.restante.test.operator;

/** The steps of a {@link Colleague} that several cases share. */
final class Steps {
  static final String FORWARD = "PUT queues/a/forward {'domain':'$DOMAIN','queue':'b'}";
  static final String OTHER_FORWARD =
      "PUT queues/a/forward {'domain':'$DOMAIN','queue':'b','prefix':'p'}";
  static final String MAILBOX_AND_QUEUE =
      "PUT queues/b; PUT mailboxes/a {'retention':'UNTIL_FINALIZED'}";
  static final String MAILBOX_FORWARD = "PUT mailboxes/a/forward {'queue':'b'}";
  static final String OTHER_MAILBOX_FORWARD =
      "PUT mailboxes/a/forward {'queue':'b','deviceNames':true}";
  static final String PUSH = "PUT queues/a/push {'url':'$URL'}";

  static final String SEND_1 = "POST queues/a/messages {'messageId':'m1','payload':1}";
  static final String SEND_2 = "POST queues/a/messages {'messageId':'m2','payload':1}";
  static final String DEAD_LETTER =
      steps("PUT queues/a {'maxAttempts':1}", SEND_1, "FAIL queues/a");
  static final String REDRIVE =
      steps(
          "POST queues/a/dead-letters/redrive {'max':1}",
          "GET queues/a/dead-letters/redrive state=DONE");
  static final String FULL_TARGET =
      steps(
          "PUT queues/b {'maxStoredMessages':1}",
          "POST queues/b/messages {'messageId':'m0','payload':1}");
  static final String MOVE = "POST queues/a/dead-letters/redrive {'max':1,'to':'b'}";
  static final String COPY =
      steps(
          "PUT queues/b {'maxAttempts':1}",
          "PUT queues/a {'deadLetterQueue':'b'}",
          DEAD_LETTER,
          "GET queues/b storedMessages=1");
  static final String REPAIR = "POST /admin/check/repair {'domain':'$DOMAIN','queue':'a'}";

  static final String PUBLISH_1 = "POST topics/a/events {'eventId':'m1','type':'t','payload':1}";
  static final String PUBLISH_2 = "POST topics/a/events {'eventId':'m2','type':'t','payload':1}";
  static final String GROUP =
      steps("PUT topics/a", "PUT topics/a/groups/g {'maxAttempts':1}", PUBLISH_1);
  static final String NEW_GROUP =
      "DELETE topics/a/groups/g; PUT topics/a/groups/g {'maxAttempts':1}";
  static final String DEAD_EVENT = steps(GROUP, "FAIL topics/a/groups/g");
  static final String OTHER_DEAD_EVENT =
      steps(
          "POST topics/a/groups/g/dead-letters/discard {'max':1}",
          PUBLISH_2,
          "FAIL topics/a/groups/g");

  static final String SUBMIT_1 = "POST mailboxes/a/envelopes {'messageId':'m1','body':'eA=='}";
  static final String SUBMIT_2 = "POST mailboxes/a/envelopes {'messageId':'m2','body':'eA=='}";
  static final String ENVELOPE = steps("PUT mailboxes/a", SUBMIT_1);
  static final String QUARANTINED =
      steps(ENVELOPE, "DAMAGE 1", "POST mailboxes/a/envelopes/1/quarantine");

  static final String SCHEDULE =
      "PUT schedules/a {'cron':'0 0 1 1 *','from':'2025-01-01T00:00:00Z',"
          + "'send':{'queue':'a','payload':1}}";
  static final String OTHER_TARGET =
      "PUT queues/b; PUT schedules/a {'send':{'queue':'b','payload':1}}";

  static final String NEW_PRINCIPAL =
      steps(
          "DELETE /principals/$PRINCIPAL?erase=true",
          "AWAIT /principals/$PRINCIPAL",
          "POST /principals {'name':'$NAME','kind':'DEVICE'}");

  static final String NEW_QUEUE = steps("DELETE queues/a?force=true", "PUT queues/a", SEND_1);
  static final String NEW_TOPIC = steps("DELETE topics/a?force=true", "PUT topics/a", PUBLISH_1);

  static final String DEVICE_MAIL = steps("PUT devices/a", SUBMIT_1);
  static final String NEW_DEVICE = steps("DELETE devices/a", "AWAIT devices/a", DEVICE_MAIL);
  static final String QUARANTINE = "DAMAGE 1; POST mailboxes/a/envelopes/1/quarantine";
  static final String RELEASE = "MEND 1; POST mailboxes/a/quarantine/1/release";

  static final String RECORD = "PUT collections/a; PUT collections/a/records/lamp {'value':1}";
  static final String OTHER_RECORD = "PUT collections/a/records/desk {'value':1}";
  static final String NEW_COLLECTION = steps("DELETE collections/a?force=true", RECORD);

  private Steps() {}

  static String send(String messageId) {
    return SEND_1.replace("m1", messageId);
  }

  static String keyed(String key) {
    return "POST topics/a/events {'eventId':'%1$s','key':'%1$s','type':'t','payload':1}"
        .formatted(key);
  }

  /** Publishes an event at a position, and purges the topic so that it keeps its latest events. */
  static String latest(String key, int position) {
    return steps(
        "PUT topics/a {'latestPerKey':true}",
        keyed(key),
        "POST topics/a/purge {'through':%d}".formatted(position));
  }

  /** Checks the detail of the last audit record. */
  static String audited(String detail) {
    return "GET /admin/audit?limit=1&domain=$DOMAIN /records/0/detail=" + detail;
  }

  /**
   * Checks how many envelopes the last change of the retention has shortened, if it was applied.
   */
  static String shortened(String count) {
    return steps(
        "GET /admin/retention-changes?limit=1 /changes/0/state=(?!APPLYING).*",
        "GET /admin/retention-changes?limit=1 /changes/0/shortened/count=" + count);
  }

  static String steps(String... steps) {
    return String.join("; ", steps);
  }
}
