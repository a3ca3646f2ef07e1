package io.restante.client.worker;

import io.restante.client.concurrent.Cancellation;
import io.restante.client.concurrent.Deadline;
import io.restante.client.concurrent.HandlerThreads;
import io.restante.client.concurrent.Loop;
import io.restante.client.error.RequestRejectedException;
import io.restante.client.error.TransientFailureException;
import io.restante.client.http.TransferSize;
import io.restante.client.monitor.HandlerOutcome;
import io.restante.client.request.MailboxRequests;
import io.restante.client.worker.MailboxBacklog.Decision;
import io.restante.client.worker.MailboxBacklog.Entry;
import io.restante.error.ErrorCode;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.EnvelopePage;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.PullQuery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The worker of a mailbox. One thread pulls envelopes, one starts handlers, and one finalizes.
 *
 * <p>Decisions are sent in their order. So after a crash, the latest envelopes of a sender come
 * again, without a gap.
 */
final class MailboxWorker extends Worker {
  private static final int FAILURES_BEFORE_ASKING = 10;
  private static final Duration NO_HANDLER_DELAY = Duration.ofSeconds(1);

  /** No handler begins before a page has arrived, and the link may be slow. */
  private static final int FIRST_PAGE = 4;

  private final MailboxWorkerBuilder.Settings settings;
  private final MailboxAddress mailbox;
  private final MailboxRequests requests;
  private final MailboxBacklog backlog;
  private final HandlerThreads handlers;
  private final TransferSize pageSize = new TransferSize(FIRST_PAGE, PullQuery.MAX_LIMIT);
  private final Cancellation running = new Cancellation();
  private final Loop dispatching;
  private final Loop finalizing;

  MailboxWorker(WorkerContext context, MailboxWorkerBuilder.Settings settings) {
    super(context);
    this.settings = settings;
    this.mailbox = settings.mailbox();
    this.requests = new MailboxRequests(context.transport());
    this.backlog = new MailboxBacklog(settings.concurrency(), settings.order(), System::nanoTime);
    this.handlers =
        new HandlerThreads(
            settings.executor(), context.threadName("handler"), settings.concurrency());
    this.dispatching = new Loop(context.threadName("dispatch"));
    this.finalizing = new Loop(context.threadName("finalize"));
  }

  @Override
  void startThreads() {
    finalizing.start(this::sendDecisions);
    dispatching.start(this::dispatch);
    polling.start(this::pullPage);
  }

  @Override
  Loop.Health health() {
    return Stream.of(polling, finalizing, dispatching)
        .map(Loop::health)
        .filter(health -> health.code() != null)
        .findFirst()
        .orElseGet(polling::health);
  }

  @Override
  void awaitHandlers(Deadline deadline) throws InterruptedException {
    dispatching.stop();
    dispatching.awaitEnd(deadline);
    backlog.awaitIdleHandlers(deadline);
  }

  @Override
  void finish(Deadline deadline) throws InterruptedException {
    try {
      running.cancel();
      backlog.awaitConfirmed(deadline);
    } finally {
      finalizing.stop();
      handlers.shutdown();
    }
  }

  private void pullPage() throws InterruptedException {
    long after = backlog.awaitRoom();
    long began = System.nanoTime();
    try {
      EnvelopePage page = pull(after, pageSize.next(), pollWait());
      // The time of a last page can be that of its long poll.
      if (page.hasMore()) {
        pageSize.transferred(page.envelopes().size(), Duration.ofNanos(System.nanoTime() - began));
      }
      page.envelopes().forEach(backlog::add);
    } catch (TransientFailureException failure) {
      if (failure.code() == null) {
        pageSize.failed();
      }
      throw failure;
    }
  }

  private EnvelopePage pull(long after, int limit, Duration wait) {
    return requests.pull(new PullQuery(mailbox, after, limit, null), wait);
  }

  private void dispatch() throws InterruptedException {
    Entry entry = backlog.awaitNext();
    try {
      envelopeOf(entry)
          .ifPresentOrElse(
              envelope ->
                  handlers.execute(dispatching, () -> running.run(() -> handle(entry, envelope))),
              () -> backlog.finish(entry));
    } catch (RuntimeException | Error failure) {
      backlog.retry(entry, entry.failures(), NO_HANDLER_DELAY);
      throw failure;
    }
  }

  /** Returns nothing if the envelope is not pending any more. */
  private Optional<PendingEnvelope> envelopeOf(Entry entry) {
    if (entry.envelope() != null) {
      return Optional.of(entry.envelope())
          .filter(envelope -> !requests.hasExpired(mailbox, envelope));
    }
    return pull(entry.sequence() - 1, 1, Duration.ZERO).envelopes().stream()
        .filter(envelope -> envelope.sequence() == entry.sequence())
        .findFirst();
  }

  private void handle(Entry entry, PendingEnvelope envelope) {
    long began = System.nanoTime();
    int attempt = entry.failures() + 1;
    Optional<Decision> decision = decide(envelope, attempt);
    if (running.isCancelled()) {
      // An interrupted handler may return with its work undone, so the envelope stays pending.
      return;
    }
    if (decision.isEmpty()) {
      context.handled(HandlerOutcome.FAILED, began);
      backlog.retry(entry, attempt, settings.retries().after(attempt));
    } else {
      context.handled(
          decision.get().discard() == null ? HandlerOutcome.ACKNOWLEDGED : HandlerOutcome.DISCARDED,
          began);
      backlog.finish(entry, decision.get());
    }
  }

  /** Runs the handler. Returns nothing if the envelope stays pending. */
  private Optional<Decision> decide(PendingEnvelope envelope, int attempt) {
    try {
      if (envelope.kind() == EnvelopeKind.ACK) {
        context.listeners().acknowledgementReceived(mailbox, envelope);
      }
      settings.handler().handle(envelope);
      return Optional.of(new Decision(envelope.identity(), null));
    } catch (DiscardException discard) {
      return Optional.of(new Decision(envelope.identity(), discard.reason()));
    } catch (Throwable failure) {
      if (running.isCancelled()) {
        return Optional.empty();
      }
      context.handlerFailed(envelope.messageId(), attempt, failure);
      List<DiscardReason> reasons = new ArrayList<>();
      if (attempt >= FAILURES_BEFORE_ASKING) {
        context
            .listeners()
            .report(
                listener ->
                    listener
                        .envelopeKeepsFailing(mailbox, envelope, attempt, failure)
                        .ifPresent(reasons::add));
      }
      return reasons.stream().findFirst().map(reason -> new Decision(envelope.identity(), reason));
    }
  }

  private void sendDecisions() throws InterruptedException {
    List<Decision> batch = backlog.awaitDecisions();
    Decision first = batch.get(0);
    try {
      if (first.discard() == null) {
        requests.acknowledge(mailbox, batch.stream().map(Decision::identity).toList());
      } else {
        requests.discard(mailbox, first.identity(), first.discard());
      }
    } catch (RequestRejectedException rejected) {
      // An expired or damaged envelope cannot be discarded, and must not block later decisions.
      boolean impossible =
          rejected.code() == ErrorCode.NOT_FOUND || rejected.code() == ErrorCode.STORAGE_DAMAGED;
      if (first.discard() == null || !impossible) {
        throw rejected;
      }
    }
    backlog.confirmed(batch);
  }
}
