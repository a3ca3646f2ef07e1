package io.restante.queue.message;

import static io.restante.queue.MessageState.ACKED;
import static io.restante.queue.MessageState.CANCELLED;
import static io.restante.queue.MessageState.DEAD_LETTERED;
import static io.restante.queue.MessageState.EXPIRED;
import static io.restante.queue.MessageState.LEASED;
import static io.restante.queue.MessageState.PENDING_DEAD_LETTER;
import static io.restante.queue.MessageState.READY;
import static io.restante.queue.MessageState.SCHEDULED;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.error.RestanteException;
import io.restante.queue.MessageState;
import io.restante.queue.Policies;
import io.restante.queue.QueuePolicy;
import io.restante.queue.RetryJitter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/**
 * The rules that hold for all sequences of operations on the messages of a queue:
 *
 * <ul>
 *   <li>Only the transitions of the table happen, and each raises the state version by one.
 *   <li>An operation that is refused changes nothing.
 *   <li>Attempts never exceed their limit.
 *   <li>Each lease has a higher fence than the one before.
 *   <li>The counters match the messages.
 * </ul>
 */
class QueueMessageProperties {
  private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
  private static final int MAX_STORED = 8;

  private enum Operation {
    LEASE,
    ACK,
    NACK,
    RENEW,
    RELEASE,
    APPLY_DUE,
    PARK,
    REDRIVE,
    CANCEL
  }

  private static final List<Operation> OPERATIONS = List.of(Operation.values());

  /** The table of docs/internals/state-machines.md: the states to which each operation may lead. */
  private static final Map<Operation, Map<MessageState, Set<MessageState>>> TABLE =
      Map.of(
          Operation.LEASE, Map.of(READY, Set.of(LEASED)),
          Operation.ACK, Map.of(LEASED, Set.of(ACKED)),
          Operation.NACK, Map.of(LEASED, Set.of(SCHEDULED, DEAD_LETTERED, PENDING_DEAD_LETTER)),
          Operation.RENEW, Map.of(LEASED, Set.of(LEASED)),
          Operation.RELEASE, Map.of(LEASED, Set.of(READY)),
          Operation.APPLY_DUE,
              Map.of(
                  READY, Set.of(EXPIRED),
                  SCHEDULED, Set.of(READY, EXPIRED),
                  LEASED, Set.of(READY, SCHEDULED, EXPIRED, DEAD_LETTERED, PENDING_DEAD_LETTER)),
          Operation.PARK, Map.of(PENDING_DEAD_LETTER, Set.of(DEAD_LETTERED)),
          Operation.REDRIVE,
              Map.of(
                  DEAD_LETTERED, Set.of(READY, SCHEDULED),
                  PENDING_DEAD_LETTER, Set.of(READY, SCHEDULED)),
          Operation.CANCEL,
              Map.of(
                  READY, Set.of(CANCELLED),
                  SCHEDULED, Set.of(CANCELLED),
                  LEASED, Set.of(CANCELLED),
                  DEAD_LETTERED, Set.of(CANCELLED),
                  PENDING_DEAD_LETTER, Set.of(CANCELLED)));

  @Property(tries = 2_000)
  void onlyDocumentedTransitionsHappen(
      @ForAll @Size(max = 120) List<@IntRange(max = Integer.MAX_VALUE) Integer> choices,
      @ForAll @IntRange(min = 1, max = 4) int maxAttempts,
      @ForAll RetryJitter jitter,
      @ForAll @IntRange(min = 1, max = 3) int deadLetters,
      @ForAll @IntRange(min = 1, max = 120) int deadLetterBytes) {
    QueuePolicy policy =
        Policies.ofBytes(
            Policies.with(maxAttempts, jitter, (long) deadLetters, MAX_STORED),
            MAX_STORED * 50,
            MAX_STORED * 50,
            (long) deadLetterBytes,
            50);
    Run run = new Run(policy);
    for (int choice : choices) {
      run.step(new Random(choice));
    }
  }

  /** A queue, its messages, all leases that it had, and a clock. */
  private static final class Run {
    private final QueuePolicy policy;
    private final QueueCounterRow counters = new QueueCounterRow();
    private final List<ChangingMessage> messages = new ArrayList<>();
    private final List<Long> leases = new ArrayList<>();
    private Instant now = T0;
    private long highestFence;

    Run(QueuePolicy policy) {
      this.policy = policy;
    }

    void step(Random random) {
      now = now.plusMillis(random.nextInt(2_000));
      if (messages.isEmpty() || random.nextInt(4) == 0) {
        enqueue(random);
      } else {
        ChangingMessage message = messages.get(random.nextInt(messages.size()));
        Operation operation = OPERATIONS.get(random.nextInt(OPERATIONS.size()));
        operate(message, operation, random);
      }
      requireSums();
    }

    private void enqueue(Random random) {
      Instant notBefore = random.nextBoolean() ? now.plusMillis(random.nextInt(3_000)) : null;
      Instant expiresAt = random.nextBoolean() ? now.plusMillis(random.nextInt(9_000)) : null;
      MessageTerms terms =
          PlainTerms.of("m" + messages.size(), 1 + random.nextInt(50), notBefore, expiresAt);
      boolean full = counters.counters().storedMessages() >= policy.maxStoredMessages();
      try {
        messages.add(new ChangingMessage(terms, policy, counters, now));
        assertThat(full).isFalse();
      } catch (RestanteException refusal) {
        boolean impossible =
            expiresAt != null
                && (!expiresAt.isAfter(now)
                    || (notBefore != null && !expiresAt.isAfter(notBefore)));
        assertThat(full || impossible).as(refusal.getMessage()).isTrue();
      }
    }

    private void operate(ChangingMessage message, Operation operation, Random random) {
      MessageState before = message.state();
      long version = message.stateVersion();
      int generation = message.generation();
      boolean changed;
      try {
        perform(message, operation, random);
        changed = operation != Operation.APPLY_DUE || message.stateVersion() != version;
      } catch (RestanteException refusal) {
        changed = false;
      }
      Set<MessageState> allowed = TABLE.get(operation).getOrDefault(before, Set.of());
      if (changed && (operation == Operation.PARK || operation == Operation.REDRIVE)) {
        assertThat(message.present().isExpired(now))
            .as("%s of an expired message", operation)
            .isFalse();
      }
      if (changed) {
        assertThat(allowed).as("%s of %s", operation, before).contains(message.state());
        assertThat(message.stateVersion()).isEqualTo(version + 1);
      } else {
        assertThat(message.state()).isEqualTo(before);
        assertThat(message.stateVersion()).isEqualTo(version);
      }
      assertThat(message.generation())
          .isEqualTo(changed && operation == Operation.REDRIVE ? generation + 1 : generation);
      assertThat(message.present().attempts()).isBetween(0, policy.maxAttempts());
    }

    private void perform(ChangingMessage message, Operation operation, Random random) {
      long lease = leases.isEmpty() ? 1 : leases.get(random.nextInt(leases.size()));
      switch (operation) {
        case LEASE -> {
          long fence = message.lease(Duration.ofMillis(1 + random.nextInt(5_000)), now);
          assertThat(fence).isGreaterThan(highestFence);
          highestFence = fence;
          leases.add(fence);
        }
        case ACK -> message.ack(lease, now);
        case NACK -> message.nack(lease, policy, random, now);
        case RENEW -> message.renew(lease, Duration.ofMillis(1 + random.nextInt(5_000)), now);
        case RELEASE -> message.release(lease, now);
        case APPLY_DUE -> message.applyDueTransition(policy, random, now);
        case PARK ->
            message.parkPending(version(message, random), message.generation(), policy, now);
        case REDRIVE -> message.redrive(version(message, random), message.generation(), now);
        case CANCEL -> message.cancel(version(message, random), message.generation(), now);
      }
    }

    /** Returns the present version, or sometimes an earlier one. */
    private static long version(ChangingMessage message, Random random) {
      return message.stateVersion() - (random.nextInt(5) == 0 ? 1 : 0);
    }

    private void requireSums() {
      List<ChangingMessage> stored =
          messages.stream().filter(message -> !message.state().isTerminal()).toList();
      List<ChangingMessage> leased =
          messages.stream().filter(message -> message.state() == LEASED).toList();
      List<ChangingMessage> parked =
          messages.stream().filter(message -> message.state() == DEAD_LETTERED).toList();
      assertThat(counters.counters().storedMessages()).isEqualTo(stored.size());
      assertThat(counters.storedBytes()).isEqualTo(bytes(stored));
      assertThat(counters.inFlightMessages()).isEqualTo(leased.size());
      assertThat(counters.counters().inFlightBytes()).isEqualTo(bytes(leased));
      assertThat(counters.counters().deadLetterMessages()).isEqualTo(parked.size());
      assertThat(counters.counters().deadLetterBytes()).isEqualTo(bytes(parked));
      assertThat(parked).hasSizeLessThanOrEqualTo((int) policy.deadLetterMessages());
      assertThat(bytes(parked)).isLessThanOrEqualTo(policy.deadLetterBytes());
    }

    private static long bytes(List<ChangingMessage> messages) {
      return messages.stream().mapToLong(message -> message.present().bytes()).sum();
    }
  }
}
