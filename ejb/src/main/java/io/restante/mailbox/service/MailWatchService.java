package io.restante.mailbox.service;

import io.restante.access.Caller;
import io.restante.engine.notification.LongPollRunner;
import io.restante.engine.notification.LongPollRunner.Attempt;
import io.restante.engine.notification.StreamLimits;
import io.restante.engine.notification.StreamReader;
import io.restante.engine.notification.WaitingClient;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.mailbox.EnvelopePage;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.PullQuery;
import io.restante.platform.change.ChangeTracker;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Opens a {@link Watch} for each event stream of a mailbox. A watch has no thread and no connection
 * to the database while it waits.
 */
@ApplicationScoped
public class MailWatchService {

  /** How often an idle stream counts as a seen receiver. Each time costs a row of a bulk write. */
  private static final Duration SEEN_INTERVAL = Duration.ofMinutes(10);

  @Inject private StreamLimits limits;
  @Inject private EnvelopeCommands commands;
  @Inject private EnvelopeReader reader;
  @Inject private SharedPulls pulls;
  @Inject private LongPollRunner polls;
  @Inject private ReceiverActivity receivers;
  @Inject private ChangeTracker changes;
  @Inject private Clock clock;

  /**
   * The next envelopes of a stream, if any.
   *
   * @param restarts whether the next step begins with the first pending envelope again
   */
  public record Step(List<PendingEnvelope> envelopes, boolean restarts) {}

  /**
   * Returns a watch whose result is true if there is new mail. Mail that is in the mailbox now
   * counts as new. Requires that the caller may receive from the mailbox.
   */
  public Watch<Boolean> notifications(Caller caller, MailboxAddress address) {
    return new NotificationWatch(caller, address);
  }

  /**
   * Returns a watch that reads the pending envelopes, and then each new one. Requires that the
   * caller may receive from the mailbox.
   */
  public Watch<Step> envelopes(Caller caller, MailboxAddress address) {
    return new EnvelopeWatch(caller, address);
  }

  /** A caller that watches a mailbox. It has one wait at a time. */
  public abstract class Watch<T> implements StreamReader.Source<T> {
    final MailboxAddress address;
    final ResourceId mailbox;
    private final Caller caller;
    private final StreamReader<T> reads = new StreamReader<>(this, polls);
    private volatile long seenAtMillis;

    private Watch(Caller caller, MailboxAddress address) {
      this.caller = caller;
      this.address = address;
      this.mailbox =
          ResourceKind.MAILBOX.resource(commands.requireReceiverOfCurrent(caller, address));
    }

    /**
     * Waits for new mail. The wait may also end without mail. Fails with NOT_FOUND or FORBIDDEN if
     * the mailbox was deleted, or if the caller may no longer receive from it.
     */
    public CompletionStage<T> next(WaitingClient client) {
      return reads.next(limits.config().heartbeat(), client);
    }

    @Override
    public Optional<Caller> caller() {
      return Optional.of(caller);
    }

    @Override
    public ResourceId resource() {
      commands.requireReceiver(caller, address);
      noteReceiver();
      return mailbox;
    }

    @Override
    public void check() {
      commands.checkReceiver(caller, address);
      noteReceiver();
    }

    private void noteReceiver() {
      long now = clock.millis();
      if (Math.abs(now - seenAtMillis) >= SEEN_INTERVAL.toMillis()) {
        seenAtMillis = now;
        receivers.note(mailbox.id());
      }
    }
  }

  private final class NotificationWatch extends Watch<Boolean> {
    /** The next sequence of the mailbox at the last notification, or 0 to notify in any case. */
    private long seen;

    /** When the last read began. */
    private long readAt = changes.now();

    NotificationWatch(Caller caller, MailboxAddress address) {
      super(caller, address);
      SequenceRange range = reader.range(mailbox.id());
      boolean empty = range.first() == range.end() || reader.count(mailbox.id(), null) == 0;
      seen = empty ? range.end() : 0;
    }

    private boolean hasMail() {
      SequenceRange range = reader.range(mailbox.id());
      return range.first() != range.end();
    }

    @Override
    public Boolean nothing() {
      return false;
    }

    @Override
    public boolean hasMore() {
      return false;
    }

    @Override
    public CompletionStage<Attempt<Boolean>> read(ResourceId resource) {
      long began = changes.now();
      // A release from quarantine does not raise the sequence, but it is in the change log.
      boolean mayHaveReleased = changes.hasChangedSince(mailbox.change(), readAt) && hasMail();
      return pulls
          .nextSequence(resource.id())
          .thenApply(
              next -> {
                boolean hasNewMail = next != seen || mayHaveReleased;
                readAt = began;
                seen = next;
                return new Attempt<>(hasNewMail, hasNewMail, next);
              });
    }
  }

  /**
   * Pulls after the last envelope that it has returned. A release from quarantine or a restore of
   * the database can put an envelope below this position. The {@link ChangeTracker} of each node
   * learns of both, and the watch then restarts.
   */
  private final class EnvelopeWatch extends Watch<Step> {
    private volatile long position;
    private volatile boolean hasMore;

    /** When the last read began. */
    private volatile long readAt;

    EnvelopeWatch(Caller caller, MailboxAddress address) {
      super(caller, address);
    }

    /** After an outage, waiters are checked but not notified. */
    @Override
    public boolean isOutdated() {
      return position > 0 && changes.mayHaveChangedSince(mailbox.change(), readAt);
    }

    @Override
    public Step nothing() {
      return new Step(List.of(), false);
    }

    @Override
    public boolean hasMore() {
      return hasMore;
    }

    @Override
    public CompletionStage<Attempt<Step>> read(ResourceId resource) {
      long began = changes.now();
      return pulls
          .pull(resource.id(), new PullQuery(address, position, PullQuery.DEFAULT_LIMIT, null))
          .thenApply(pulled -> advance(pulled, began));
    }

    /** A restart drops the page, because its envelopes would overtake those below the position. */
    private Attempt<Step> advance(Attempt<EnvelopePage> pulled, long began) {
      EnvelopePage page = pulled.result();
      boolean restarts = page.beyondEnd() || isOutdated();
      readAt = began;
      position = restarts ? 0 : page.position();
      hasMore = restarts || page.hasMore();
      return new Attempt<>(
          new Step(restarts ? List.of() : page.envelopes(), restarts),
          hasMore || pulled.found(),
          pulled.sequence());
    }
  }
}
