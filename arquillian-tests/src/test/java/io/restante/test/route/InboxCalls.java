package io.restante.test.route;

import java.util.List;

/** The requests for the transactional inbox. */
final class InboxCalls {
  private static final String OPERATE = "inbox:operate";
  private static final String INBOX = "/restante/v1/domains/{domain}/inbox/{scope}";

  static final List<Sample> SAMPLES =
      List.of(
          new Sample("GET", INBOX + "/dead", OPERATE, null),
          new Sample("GET", INBOX + "/open", OPERATE, null),
          new Sample("POST", INBOX + "/dead/retry", OPERATE, "{\"ids\":[\"{messageId}\"]}"),
          new Sample("POST", INBOX + "/dead/purge", OPERATE, "{\"ids\":[\"{messageId}\"]}"),
          new Sample("GET", INBOX + "/messages/{messageId}", OPERATE, null),
          new Sample("POST", INBOX + "/purge", OPERATE, "{\"completedMaxAgeSeconds\":604800}"));

  private InboxCalls() {}
}
