package io.restante.queue.selection;

import io.restante.access.Caller;
import io.restante.engine.body.MessageHead;
import io.restante.engine.command.CommandTransaction;
import io.restante.engine.command.ConsumerIdleState;
import io.restante.engine.notification.ArrivalNotifier;
import io.restante.engine.notification.LongPoll;
import io.restante.engine.notification.LongPollRunner;
import io.restante.engine.notification.WaitingClient;
import io.restante.engine.selector.Selector;
import io.restante.engine.selector.SelectorTimer;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.time.Deadline;
import io.restante.queue.Delivery;
import io.restante.queue.DeliveryPage;
import io.restante.queue.QueueAddress;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.message.MessageSummary;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.message.ReceivedPage;
import io.restante.queue.message.SelectorCandidates;
import io.restante.queue.service.QueueCommands;
import io.restante.queue.service.QueueDirectory;
import io.restante.queue.service.QueueService;
import io.restante.queue.service.ReceiveCommand;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Runs receives with a message selector. A receive alternates between a step of the search, which
 * takes no lock, and a command that leases the matches. The command has the locks and the crashes
 * of any receive.
 */
@ApplicationScoped
public class SelectorReceiveService {
  /** A dropped match may have become ready during a long search, while nothing listened. */
  private static final Duration DROPPED_MATCHES_DELAY = Duration.ofSeconds(10);

  @Inject private QueueCommands commands;
  @Inject private QueueDirectory directory;
  @Inject private QueueService queues;
  @Inject private MessageSearch search;
  @Inject private SelectorCursorCodec cursors;
  @Inject private SelectorSearchThrottle longSearches;
  @Inject private CommandTransaction transaction;
  @Inject private TransactionRetry retry;
  @Inject private ArrivalNotifier arrivals;
  @Inject private LongPollRunner polls;

  /** One consumer's request, and what the consumer knows. */
  public record SelectorRequest(
      Caller caller, QueueAddress queue, ReceiveRequest request, SelectorSearchState selection) {}

  /**
   * Leases messages for a request with a selector and a cursor, as {@link QueueService#receive}
   * does.
   */
  public CompletionStage<DeliveryPage<Delivery>> receive(
      Caller caller,
      QueueAddress queue,
      ReceiveRequest request,
      Duration wait,
      WaitingClient client) {
    SelectorRequest asked =
        new SelectorRequest(caller, queue, request, cursors.read(caller, queue, request));
    return receive(asked, wait, client).thenApply(page -> withCursor(asked, page.deliveries()));
  }

  /** Leases messages for a consumer that keeps its search state. */
  public CompletionStage<ReceivedPage> receive(
      SelectorRequest asked, Duration wait, WaitingClient client) {
    Poll poll = new Poll(asked, wait, client);
    return directory.withEntryAsync(
        asked.queue(),
        () -> commands.requireConsumer(asked.caller(), asked.queue()),
        entry -> poll.round());
  }

  /** Leases messages in the caller's transaction. The search does not see its sends. */
  public DeliveryPage<Delivery> receiveWithCaller(
      Caller caller, QueueAddress queue, ReceiveRequest request) {
    // The search finds a deleted queue first, and outside the caller's transaction.
    return directory.withEntry(
        queue,
        () -> commands.requireConsumer(caller, queue),
        entry -> searchAndLeaseWithCaller(caller, queue, request));
  }

  private DeliveryPage<Delivery> searchAndLeaseWithCaller(
      Caller caller, QueueAddress queue, ReceiveRequest request) {
    SelectorRequest asked =
        new SelectorRequest(caller, queue, request, cursors.read(caller, queue, request));
    SelectorSearchState selection = asked.selection();
    Deadline deadline = Deadline.in(Selector.SEARCH_TIMEOUT);
    boolean hasRunCommand = false;
    while (true) {
      ReceiveCommand checked = command(asked, false);
      // After a command, the search state may lack messages that a rollback brings back.
      searchPage(checked, selection, !hasRunCommand);
      boolean isLast = selection.isComplete() || deadline.isOver();
      if (isLast || selection.hasMatches()) {
        ReceiveCommand command = among(checked, selection);
        ReceiveCommand.Received received = retry.call(() -> transaction.runWithCaller(command));
        hasRunCommand = true;
        selection.received(received.gone(), isBlocked(received));
        if (isLast || !isBlocked(received)) {
          return withCursor(asked, commands.deliveries(command, received));
        }
      }
    }
  }

  /**
   * Runs steps of a search for a limited time, until they have found a page of matches. With rare
   * matches, one step would leave the page almost empty. It stops after a step without a match, so
   * a fruitless search is still throttled. Returns the counters as they were before the last step.
   */
  private QueueCounterRow searchPage(
      ReceiveCommand command, SelectorSearchState selection, boolean isShared) {
    Deadline end = Deadline.in(SelectorTimer.LIMIT);
    int roomAfterPage = Math.max(0, selection.room() - command.request().maxMessages());
    while (true) {
      int room = selection.room();
      QueueCounterRow before = step(command, selection, isShared);
      if (selection.isComplete()
          || selection.room() >= room
          || selection.room() <= roomAfterPage
          || end.isOver()) {
        return before;
      }
    }
  }

  /** Runs one step of a search. Returns the counters as they were before. */
  private QueueCounterRow step(
      ReceiveCommand command, SelectorSearchState selection, boolean isShared) {
    SelectorSearchThrottle.Key key = keyOf(command, selection);
    longSearches.catchUp(key, selection);
    QueueCounterRow before =
        retry.call(() -> search.step(command.queue(), command.hidden(), selection));
    if (isShared) {
      longSearches.remember(key, selection, !selection.isComplete());
    }
    return before;
  }

  private static SelectorSearchThrottle.Key keyOf(
      ReceiveCommand command, SelectorSearchState selection) {
    return new SelectorSearchThrottle.Key(
        command.queue().id(), command.principalId(), selection.selector().text());
  }

  private DeliveryPage<Delivery> withCursor(SelectorRequest asked, DeliveryPage<Delivery> page) {
    return page.withCursor(cursors.write(asked.caller(), asked.queue(), asked.selection()));
  }

  private ReceiveCommand command(SelectorRequest asked, boolean waits) {
    return commands.receive(asked.caller(), asked.queue(), asked.request(), waits);
  }

  private static ReceiveCommand among(ReceiveCommand command, SelectorSearchState selection) {
    return command.among(
        new SelectorCandidates(
            selection.candidates(),
            selection.selector(),
            (message, body) ->
                QueueSelector.fields(
                    MessageSummary.of(message), MessageHead.of(body), command.hidden())));
  }

  private static boolean isBlocked(ReceiveCommand.Received received) {
    return received.leased().isEmpty() && !received.postponed() && !received.isTooLarge();
  }

  /**
   * A receive, which is repeated until it gets messages or its time is over. One round runs at a
   * time.
   */
  private final class Poll {
    private final SelectorRequest asked;
    private final SelectorSearchState selection;
    private final WaitingClient client;
    private final LongPoll time;
    private final Deadline endOfSearch = Deadline.in(Selector.SEARCH_TIMEOUT);

    /** The first command also answers a repeated request, and refuses a paused queue. */
    private boolean hasRunCommand;

    /** True before the first round of a consumer that has not searched yet. */
    private boolean isNew;

    Poll(SelectorRequest asked, Duration wait, WaitingClient client) {
      this.asked = asked;
      this.selection = asked.selection();
      this.client = client;
      this.isNew = selection.place() == 0;
      this.time = polls.begin(wait, client);
    }

    CompletionStage<ReceivedPage> round() {
      if (time.isAbandoned()) {
        return CompletableFuture.completedStage(ReceivedPage.EMPTY);
      }
      ReceiveCommand command = command(asked, time.waits());
      if (isNew) {
        isNew = false;
        if (longSearches.isFruitless(keyOf(command, selection))) {
          return next(longSearches.idleTurn());
        }
      }
      ArrivalNotifier.Waiter waiter =
          arrivals.listen(command.queue().resource(), asked.caller(), this::check);
      return CompletableFuture.completedStage(command)
          .thenCompose(checked -> searchAndLease(checked, waiter))
          .whenComplete((page, failure) -> waiter.leave());
    }

    private CompletionStage<ReceivedPage> searchAndLease(
        ReceiveCommand command, ArrivalNotifier.Waiter waiter) {
      QueueCounterRow before = searchPage(command, selection, true);
      if (hasRunCommand && !selection.hasMatches()) {
        // Only a new message can match, and each one that becomes ready is an arrival.
        return proceed(waiter, before, null, ReceivedPage.EMPTY);
      }
      // The first command may take in messages that applications had committed before this receive.
      boolean searchesAgain = !hasRunCommand && before.hasGate();
      hasRunCommand = true;
      return queues
          .attempt(
              among(command, selection),
              () -> among(command(asked, command.waits()), selection),
              client,
              ConsumerIdleState.NONE)
          .thenCompose(
              attempt -> {
                ReceiveCommand.Received received = attempt.received();
                selection.received(received.gone(), isBlocked(received));
                longSearches.remember(keyOf(command, selection), selection, false);
                if (attempt.hasMessages() || (received.isTooLarge() && !time.waits())) {
                  return CompletableFuture.completedStage(queues.page(attempt));
                }
                if (received.postponed() || searchesAgain) {
                  return again(waiter);
                }
                return received.isTooLarge()
                    ? afterArrival(waiter, before, received.nextDue(), queues.page(attempt))
                    : proceed(waiter, before, received.nextDue(), queues.page(attempt));
              });
    }

    /** Continues the search, waits for an arrival, or returns the empty page. */
    private CompletionStage<ReceivedPage> proceed(
        ArrivalNotifier.Waiter waiter,
        QueueCounterRow before,
        Instant nextDue,
        ReceivedPage empty) {
      if (!selection.isComplete() && !isOver()) {
        waiter.leave();
        return next(searchInTurns());
      }
      return !time.waits()
          ? CompletableFuture.completedStage(empty)
          : afterArrival(waiter, before, nextDue, empty);
    }

    /** Runs the steps of a long search until a round has work: new matches, or the end. */
    private CompletionStage<Void> searchInTurns() {
      int room = selection.room();
      return CompletableFuture.completedStage(asked)
          .thenComposeAsync(
              same -> {
                if (isOver() || !client.isThere()) {
                  return CompletableFuture.completedStage(null);
                }
                long place = selection.place();
                step(command(asked, false), selection, true);
                boolean goesOn =
                    !selection.isComplete()
                        && selection.room() == room
                        && selection.place() > place;
                return goesOn ? searchInTurns() : CompletableFuture.<Void>completedStage(null);
              },
              longSearches.threads());
    }

    private boolean isOver() {
      return endOfSearch.isOver() && !time.waits();
    }

    private CompletionStage<ReceivedPage> again(ArrivalNotifier.Waiter waiter) {
      waiter.leave();
      return next(CompletableFuture.completedStage(null));
    }

    private CompletionStage<ReceivedPage> afterArrival(
        ArrivalNotifier.Waiter waiter,
        QueueCounterRow before,
        Instant nextDue,
        ReceivedPage empty) {
      if (selection.hasDropped()) {
        waiter.notifyWithin(DROPPED_MATCHES_DELAY);
      }
      client.waits(waiter::complete);
      return time.repeatIfNotified(
          waiter.await(before.arrivals(), time.left(), nextDue),
          this::check,
          this::round,
          () -> empty);
    }

    /** Runs the part of a round that needs no lock. */
    private void check() {
      client.authenticate();
      commands.checkWaiting(asked.caller(), asked.queue(), asked.request());
    }

    private CompletionStage<ReceivedPage> next(CompletionStage<Void> signal) {
      return time.continueAfter(signal, nothing -> round());
    }
  }
}
