package io.restante.testkit;

import java.util.List;

/**
 * The operations that {@link MailboxOrderingContract} needs. Many threads call them concurrently.
 */
public interface MailboxUnderTest {

  /** Creates an empty mailbox with room for 10,000 envelopes, and returns its name. */
  String newMailbox();

  /**
   * Returns the name of a sender that may submit to every mailbox. Each index from 0 to 15 is
   * another sender.
   */
  String sender(int index);

  /** Submits an envelope, and returns when it is stored. */
  void submit(String sender, String mailbox, String messageId, byte[] body);

  /** Drains at most {@code limit} envelopes, 1 to 100. */
  List<Received> drain(String mailbox, int limit);

  /** An envelope that a drain returned. */
  record Received(String sender, String messageId, byte[] body) {}
}
