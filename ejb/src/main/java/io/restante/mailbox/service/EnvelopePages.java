package io.restante.mailbox.service;

import io.restante.engine.body.PageMemory;
import io.restante.mailbox.EnvelopePage;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.PullQuery;
import io.restante.mailbox.store.EnvelopeDecryption;
import io.restante.mailbox.store.PageByteLimit;
import io.restante.mailbox.store.StoredEnvelope;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Makes the page of a pull from stored envelopes, and notes that the receiver is alive. */
@ApplicationScoped
class EnvelopePages {
  @Inject private EnvelopeDecryption decryption;
  @Inject private PageMemory memory;
  @Inject private ReceiverActivity receivers;

  /**
   * Cuts and decrypts a page. If all bodies were read, it neither waits nor runs a statement.
   * Otherwise the caller must be a session bean.
   *
   * @param found as {@link EnvelopeReader#stored} returns them
   */
  EnvelopePage open(long mailboxId, PullQuery query, List<StoredEnvelope> found) {
    receivers.note(mailboxId);
    List<StoredEnvelope> taken =
        PageByteLimit.PULL.cut(found.subList(0, Math.min(found.size(), query.limit())));
    if (taken.isEmpty()) {
      return new EnvelopePage(List.of(), query.after(), false, false);
    }
    List<PendingEnvelope> envelopes =
        memory.read(
            taken.stream()
                .filter(envelope -> envelope.body() == null)
                .mapToLong(envelope -> envelope.head().bodyBytes())
                .sum(),
            () -> decryption.open(query.mailbox(), taken));
    long position = taken.get(taken.size() - 1).head().sequence();
    return new EnvelopePage(envelopes, position, found.size() > taken.size(), false);
  }
}
