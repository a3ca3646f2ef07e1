package io.restante.mailbox.status;

import java.util.Locale;

/**
 * The last envelope that a {@link PendingScan} has passed.
 *
 * @param mailboxId tells the mailbox from a later one with the same name
 */
public record ScanPosition(String mailbox, long mailboxId, long sequence) {
  /** The position before all mailboxes. */
  public static final ScanPosition START = new ScanPosition("", 0, 0);

  /** Reads the result of {@link #text}. */
  public static ScanPosition parse(String text) {
    String[] parts = text.split(" ", 3);
    return new ScanPosition(parts[2], Long.parseLong(parts[0]), Long.parseLong(parts[1]));
  }

  /**
   * Returns the text for a cursor. The numbers have a fixed width, so that the length of a cursor
   * does not tell how many mailboxes the installation has had.
   */
  public String text() {
    return String.format(Locale.ROOT, "%019d %019d %s", mailboxId, sequence, mailbox);
  }
}
