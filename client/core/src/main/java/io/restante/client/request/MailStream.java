package io.restante.client.request;

import static io.restante.client.request.ResourcePath.path;

import io.restante.client.concurrent.Deadline;
import io.restante.client.error.TransientFailureException;
import io.restante.client.http.TransferSize;
import io.restante.client.http.Transport;
import io.restante.mailbox.EnvelopePage;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.PullQuery;
import java.time.Duration;
import java.util.function.Predicate;

/** One call of {@link MailboxRequests#stream}. If its stream does not get through, it polls. */
record MailStream(Transport transport, MailboxAddress mailbox, Predicate<PendingEnvelope> handler) {
  /** A server begins a stream at once, and gives a slow client longer than this for a page. */
  private static final Duration STALLED = Duration.ofSeconds(10);

  /** No newer stream can replace a poll, so the caller soon tries a stream again. */
  private static final Duration POLLING = Duration.ofMinutes(5);

  private static final Duration LONG_POLL = Duration.ofSeconds(20);

  MailStreamEnd run(boolean replace) {
    MailStreamReader reader = new MailStreamReader(this::handle);
    Deadline stalled = Deadline.in(STALLED);
    boolean endedInsideEvent;
    try {
      endedInsideEvent =
          transport.streamUntilCut(
              path(mailbox).below("/events").get().query("content", true).query("replace", replace),
              reader::accept);
    } catch (TransientFailureException failure) {
      if (reader.hasStarted() || !failure.codeName().matches("TIMEOUT|HTTP_504")) {
        throw failure;
      }
      return poll();
    }
    // A proxy has held the stream back, or the link is too slow for its first envelope.
    boolean isStalled = !reader.hasStarted() || (endedInsideEvent && !reader.hasDelivered());
    return isStalled && stalled.hasPassed() && reader.end() == MailStreamEnd.DISCONNECTED
        ? poll()
        : reader.end();
  }

  private MailStreamEnd poll() {
    MailboxRequests requests = new MailboxRequests(transport);
    TransferSize size = new TransferSize(1, PullQuery.MAX_LIMIT);
    Deadline end = Deadline.in(POLLING);
    long after = 0;
    while (!end.hasPassed() && !transport.isClosed()) {
      long began = System.nanoTime();
      EnvelopePage page =
          requests.pull(new PullQuery(mailbox, after, size.next(), null), LONG_POLL);
      if (page.hasMore()) {
        size.transferred(page.envelopes().size(), Duration.ofNanos(System.nanoTime() - began));
      }
      if (!page.envelopes().stream().allMatch(this::handle)) {
        return MailStreamEnd.STOPPED;
      }
      after = page.beyondEnd() ? 0 : page.position();
    }
    return MailStreamEnd.DISCONNECTED;
  }

  private boolean handle(PendingEnvelope envelope) {
    return new MailboxRequests(transport).hasExpired(mailbox, envelope) || handler.test(envelope);
  }
}
