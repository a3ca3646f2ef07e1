package io.restante.adapter;

/**
 * Identifies a send in the error of a commit, which the server may log. So it has nothing that an
 * application has chosen, such as the name of a mailbox or a {@code _AMQ_DUPL_ID}.
 *
 * @param number its place among the sends of its transaction, from 1 on; or 0 if it has none
 * @param jmsMessageId the generated id, or null
 */
record SendLabel(int number, String jmsMessageId) {
  static final SendLabel NONE = new SendLabel(0, null);

  /** Returns the words for the refused operation. */
  String text() {
    if (number == 0) {
      return "the message or its acknowledgement";
    }
    return "send %d of the transaction%s"
        .formatted(number, jmsMessageId == null ? "" : " (JMSMessageID " + jmsMessageId + ")");
  }
}
