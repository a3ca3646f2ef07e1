package io.restante.jms.bean;

import java.time.Duration;
import java.time.Instant;
import org.jboss.logging.Logger;

/** The last error of a bean. The log has each new text, but at most one in ten seconds. */
final class LastError {

  private static final Logger LOG = Logger.getLogger(LastError.class);
  private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);

  /** An error. Both fields are null until there was one. */
  record Entry(String text, Instant time) {}

  private final String bean;
  private volatile Entry last = new Entry(null, null);
  private String logged;
  private long loggedAt = System.nanoTime() - LOG_INTERVAL.toNanos();

  LastError(String bean) {
    this.bean = bean;
  }

  Entry get() {
    return last;
  }

  synchronized void set(String text) {
    last = new Entry(text, Instant.now());
    if (!text.equals(logged) && System.nanoTime() - loggedAt >= LOG_INTERVAL.toNanos()) {
      logged = text;
      loggedAt = System.nanoTime();
      // The name of a mailbox is personal.
      LOG.warnf(
          "The message-driven bean %s has an error. %s",
          bean, text.replaceAll("mailboxes/\\S+", "mailboxes/*"));
    }
  }
}
