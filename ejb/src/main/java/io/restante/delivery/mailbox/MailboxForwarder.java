package io.restante.delivery.mailbox;

import io.restante.mailbox.service.ForwardedMailboxes;
import io.restante.mailbox.service.ForwardedMessage;
import io.restante.platform.dispatch.DispatchGate;
import io.restante.platform.job.CoalescingTask;
import io.restante.platform.job.MaintenanceTask;
import io.restante.platform.job.NamedThreads;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Decides which mailboxes this node forwards next, and gives them to {@link ForwardRounds} on one
 * thread. A submit wakes its mailbox on its own node. Each second, a search finds the envelopes
 * that this has missed: those of a node that has stopped, and those that had to wait.
 */
@ApplicationScoped
class MailboxForwarder implements ForwardedMailboxes {
  private static final int MAILBOXES_PER_ROUND = 100;
  private static final int SEARCHED_AT_ONCE = 2_000;

  private static final MetricDefinition FAILING =
      new MetricDefinition(
          "restante_mailbox_forwards_failing", "Forwards of mailboxes with envelopes that wait");

  /** The mailboxes take turns. It has each forward at most once. */
  private final SequencedSet<Long> due = new LinkedHashSet<>();

  @Inject private MailboxForwardStore store;
  @Inject private ForwardedMessageStore messages;
  @Inject private MailboxForwardTransactions transactions;
  @Inject private ForwardRounds rounds;
  @Inject private DispatchGate gate;
  @Inject private MeterFactory meters;
  @Resource private ManagedThreadFactory threadFactory;

  private ExecutorService thread;
  private CoalescingTask runs;
  private long searchedTo;
  private long failingSoFar;
  private volatile long failing;

  @PostConstruct
  void start() {
    thread = Executors.newSingleThreadExecutor(NamedThreads.of(threadFactory, "mailbox-forwards"));
    runs = new CoalescingTask("Forwarding envelopes", thread, this::run);
    meters.gauge(FAILING, () -> failing);
    rounds.registerMeters();
  }

  @PreDestroy
  void stop() {
    thread.shutdown();
  }

  @Produces
  MaintenanceTask task() {
    return MaintenanceTask.at("*", "forward envelopes", this::search).alsoInAPause();
  }

  @Override
  public Map<Long, Integer> payloadLimits(Collection<Long> mailboxIds) {
    return store.payloadLimits(mailboxIds);
  }

  @Override
  public void record(Collection<ForwardedMessage> forwarded) {
    messages.insert(forwarded);
  }

  @Override
  public void wake(long mailboxId) {
    add(List.of(mailboxId));
    runs.request();
  }

  /** Continues behind the forwards of the last search. */
  private void search() {
    if (!gate.isRunning()) {
      // After a restore, a position may be that of another envelope.
      rounds.forgetScans();
      return;
    }
    List<MailboxForwardStore.Backlog> found = transactions.backlogs(searchedTo, SEARCHED_AT_ONCE);
    failingSoFar += found.stream().filter(MailboxForwardStore.Backlog::isFailing).count();
    if (found.size() < SEARCHED_AT_ONCE) {
      failing = failingSoFar;
      failingSoFar = 0;
      searchedTo = 0;
    } else {
      searchedTo = found.getLast().mailboxId();
    }
    found.stream()
        .filter(backlog -> backlog.hasEnvelopes() || backlog.isFailing())
        .forEach(backlog -> wake(backlog.mailboxId()));
    rounds.unfinished().forEach(this::wake);
  }

  /** Returns true if a mailbox was due. If a round fails, the search finds its mailboxes again. */
  private boolean run() {
    boolean hasFound = false;
    boolean hasMore = true;
    while (hasMore && gate.isRunning() && !thread.isShutdown()) {
      List<Long> next = take();
      if (next.isEmpty()) {
        break;
      }
      hasFound = true;
      List<Long> withMore = rounds.run(next);
      add(withMore);
      // Mailboxes that were woken meanwhile wait for the next run, so that their batches grow.
      hasMore = !withMore.isEmpty() || next.size() == MAILBOXES_PER_ROUND;
    }
    return hasFound;
  }

  private synchronized void add(List<Long> mailboxIds) {
    due.addAll(mailboxIds);
  }

  private synchronized List<Long> take() {
    List<Long> taken = new ArrayList<>();
    while (!due.isEmpty() && taken.size() < MAILBOXES_PER_ROUND) {
      taken.add(due.removeFirst());
    }
    return taken;
  }
}
