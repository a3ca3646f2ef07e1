package io.restante.pipeline;

import io.restante.resource.ResourceId;
import io.restante.time.Deadline;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;

/**
 * One thread of a pipeline. It takes batches, runs them, and has their answers sent by other
 * threads. Requests that must wait for locks also run on other threads.
 */
final class PipelineWorker<Q, R> implements Runnable {
  private final Admission admission;
  private final BatchRunner<Q, R> runner;
  private final PipelineResources resources;
  private final Backlog<Q, R> backlog;
  private int unsentAnswers;
  private Thread thread;

  PipelineWorker(
      Backlog<Q, R> backlog,
      Admission admission,
      BatchRunner<Q, R> runner,
      PipelineResources resources) {
    this.admission = admission;
    this.runner = runner;
    this.resources = resources;
    this.backlog = backlog;
  }

  void startOn(Thread aThread) {
    thread = aThread;
    aThread.start();
  }

  /** Returns true if the thread has ended in time, and all answers are sent. */
  boolean awaitEnd(Deadline deadline) {
    try {
      thread.join(deadline.millis());
      return !thread.isAlive() && awaitAnswers(deadline);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private synchronized boolean awaitAnswers(Deadline deadline) throws InterruptedException {
    while (unsentAnswers > 0 && !deadline.isOver()) {
      wait(deadline.millis());
    }
    return unsentAnswers == 0;
  }

  @Override
  public void run() {
    List<Ticket<Q, R>> batch = backlog.take();
    while (!batch.isEmpty()) {
      run(batch, false);
      batch = backlog.take();
    }
  }

  private void run(List<Ticket<Q, R>> batch, boolean waitingForLocks) {
    batch.forEach(ticket -> admission.leave(ticket.home(), ticket.size().bytes()));
    settle(batch, runner.run(batch, waitingForLocks));
  }

  /** Sends the answers on other threads, because a slow client must not hold the worker. */
  private void settle(List<Ticket<Q, R>> batch, List<Decision<R>> decisions) {
    Map<Ticket<Q, R>, ResourceId> contended = new LinkedHashMap<>();
    List<Ticket<Q, R>> done = new ArrayList<>(batch.size());
    for (int i = 0; i < batch.size(); i++) {
      Ticket<Q, R> ticket = batch.get(i);
      if (decisions.get(i).isContended()) {
        contended.put(ticket, decisions.get(i).lockedByOthers());
        admission.enter(ticket.home(), ticket.size().bytes());
      } else {
        done.add(ticket);
        send(ticket, decisions.get(i));
      }
    }
    backlog.finish(done);
    backlog.postpone(contended).forEach(this::runWaiting);
  }

  /** Runs a request on a thread that may wait for locks. */
  private void runWaiting(Ticket<Q, R> first) {
    Runnable batch = () -> run(backlog.takeWith(first), true);
    try {
      resources.lockWaits().execute(batch);
    } catch (RejectedExecutionException stopping) {
      batch.run();
    }
  }

  private void send(Ticket<Q, R> ticket, Decision<R> decision) {
    addUnsentAnswers(1);
    try {
      resources.executor().execute(() -> answer(ticket, decision));
    } catch (RejectedExecutionException stopping) {
      answer(ticket, decision);
    }
  }

  private void answer(Ticket<Q, R> ticket, Decision<R> decision) {
    try {
      ticket.settle(decision);
    } finally {
      addUnsentAnswers(-1);
    }
  }

  private synchronized void addUnsentAnswers(int more) {
    unsentAnswers += more;
    if (unsentAnswers == 0) {
      notifyAll();
    }
  }
}
