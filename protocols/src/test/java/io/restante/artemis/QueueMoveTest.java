package io.restante.artemis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.engine.command.ItemOrder;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.platform.time.Deadline;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.message.QueueCounterRow;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps of a move between two queues in memory. Each request has time for one batch. */
class QueueMoveTest {

  private static final long NOW = 1_000;

  private final Artemis source = new Artemis();
  private final Restante target = new Restante();

  @Test
  void messagesMoveInOrderWithOneCommitForEachBatch() {
    source.add(250, 10);

    assertThat(run(false, false)).extracting(MoveResult::remaining).containsExactly(150L, 50L, 0L);
    assertThat(target.ids).isEqualTo(ids(250));
    assertThat(target.batches).containsExactly(100, 100, 50);
  }

  @Test
  void batchEndsAtOneMebibyte() {
    source.add(5, 600_000);

    run(false, false);

    assertThat(target.batches).containsExactly(2, 2, 1);
  }

  @Test
  void storedMessagesAreOnlyRemovedEvenIfTheTargetWouldRefuseThemNow() {
    source.add(3, 10);
    target.losesAnswer = true;
    assertThatThrownBy(() -> run(false, false)).isInstanceOf(RestanteException.class);
    assertThat(source.messages).hasSize(3);
    target.limit = 1;
    target.room = 0;

    assertThat(run(false, false)).extracting(MoveResult::duplicates).containsExactly(3);
    assertThat(target.ids).isEqualTo(ids(3));
    assertThat(source.messages).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void failedMessageHoldsTheLaterOnesUnlessItIsSkipped(boolean failsInConversion) {
    source.add(1, 10).add(1, 20).add(2, 10);
    target.limit = failsInConversion ? 10 : 20;
    target.invalid = "1";

    assertThat(run(false, false).get(0).stop().code()).isEqualTo("VALIDATION_FAILED");
    assertThat(target.ids).containsExactly("0");

    assertThat(run(false, true))
        .allMatch(result -> result.stop() == null)
        .flatMap(MoveResult::failures)
        .extracting(MoveResult.MoveFailure::coreId)
        .containsExactly("1");
    assertThat(target.ids).containsExactly("0", "2", "3");
    assertThat(source.messages).extracting(WaitingMessage::id).containsExactly("1");
  }

  @Test
  void runStopsAtItsLimitOfFailures() {
    source.add(QueueMove.MAX_FAILURES + 1, 2);
    target.limit = 1;

    List<MoveResult> results = run(false, true);

    assertThat(results).flatMap(MoveResult::failures).hasSize(QueueMove.MAX_FAILURES);
    assertThat(results.get(results.size() - 1).stop().detail()).startsWith("1000 messages");
  }

  @Test
  void fullTargetIsNeverSkipped() {
    source.add(5, 10);
    target.room = 2;

    MoveResult result = run(false, true).get(0);

    assertThat(result.stop().code()).isEqualTo("RESOURCE_EXHAUSTED");
    assertThat(result.failures()).isEmpty();
    assertThat(result.remaining()).isEqualTo(3);
  }

  @Test
  void messagesThatNoConsumerCouldGetExpireInTheSource() {
    source.add(10, NOW, 0).add(10, NOW + 1, NOW + 1).add(10, NOW + 2, NOW + 1);

    assertThat(run(false, false)).extracting(MoveResult::expired).containsExactly(2);
    assertThat(source.expired).containsExactly("0", "1");
    assertThat(target.ids).containsExactly("2");
  }

  @Test
  void timeToLiveThatOverflowsIsNoExpiry() {
    long overflowed = Long.MIN_VALUE + NOW - 1;
    source.add(10, overflowed, 0).add(10, overflowed, NOW + 1).add(10, -1, 0);

    assertThat(run(false, false)).extracting(MoveResult::expired).containsExactly(1);
    assertThat(target.ids).containsExactly("0", "1");
  }

  @Test
  void consumerThatComesJustBeforeThePauseStopsTheRun() {
    source.add(1, 10).getsConsumer = true;

    assertThat(run(false, true).get(0).stop().detail()).contains("has a consumer");
    assertThat(target.hasBegun).isFalse();
  }

  @Test
  void dryRunListsAllFailuresAndChangesNothing() {
    source.add(10, NOW, 0).add(2, 20).add(200, 10);
    target.limit = 10;
    target.room = 150;

    MoveResult result = run(true, false).get(0);

    assertThat(List.of(result.expired(), result.failures().size(), result.moved()))
        .containsExactly(1, 2, 150);
    assertThat(result.stop().code()).isEqualTo("RESOURCE_EXHAUSTED");
    assertThat(source.messages).hasSize(203);
    assertThat(target.hasBegun).isFalse();
  }

  @Test
  void dryRunContinuesWithThePositionAndTheRoomOfItsCursor() {
    source.add(250, 10);
    target.room = 230;
    MoveCursor cursor =
        MoveCursor.parse(request(true, false, MoveCursor.START, Duration.ZERO).cursor());

    MoveResult rest = request(true, false, cursor, Duration.ofHours(1));

    assertThat(rest.moved()).isEqualTo(130);
    assertThat(rest.remaining()).isEqualTo(20);
    assertThat(request(true, false, cursor, Duration.ZERO).stop().detail()).contains("too long");
  }

  @Test
  void dryRunChecksAllMessagesOfAPausedQueueWithPagesAndStops() {
    source.add(250, 10).isPausedWithPages = true;

    MoveResult result = run(true, false).get(0);

    assertThat(result.moved()).isEqualTo(250);
    assertThat(result.stop().detail()).contains("Resume the queue");
  }

  @Test
  void idOfAMessageNeverChanges() {
    assertThat(ArtemisSource.id("broker jms.queue.orders", 17, "ID:1", 5))
        .isEqualTo("artemis-86b7310377cab87c0abd2fa9ff4ddbc4");
  }

  private List<MoveResult> run(boolean isDry, boolean skips) {
    List<MoveResult> results = new ArrayList<>();
    for (String cursor = MoveCursor.START.text(); cursor != null; ) {
      MoveResult result =
          request(isDry, skips, MoveCursor.parse(cursor), Duration.ofHours(isDry ? 1 : 0));
      results.add(result);
      cursor = result.cursor();
    }
    return results;
  }

  private MoveResult request(boolean isDry, boolean skips, MoveCursor cursor, Duration time) {
    MoveRequest request = new MoveRequest("broker", "orders", null, null, isDry, skips, null);
    return QueueMove.of(
            source,
            target,
            new QueueMove.Scope(request, cursor, Deadline.in(time)),
            Clock.fixed(Instant.ofEpochMilli(NOW), ZoneOffset.UTC))
        .run(MoveCursor::text);
  }

  private static List<String> ids(int count) {
    return IntStream.range(0, count).mapToObj(Integer::toString).toList();
  }

  private final class Artemis implements MoveSource {
    final List<WaitingMessage> messages = new ArrayList<>();
    final List<String> expired = new ArrayList<>();
    boolean getsConsumer;
    boolean isPaused;
    boolean isPausedWithPages;

    Artemis add(int count, int bytes) {
      IntStream.range(0, count).forEach(each -> add(bytes, 0, 0));
      return this;
    }

    Artemis add(int bytes, long expiresAt, long deliveryTime) {
      int id = messages.size();
      messages.add(
          new WaitingMessage(
              id, Integer.toString(id), null, expiresAt, deliveryTime, limit -> new byte[bytes]));
      return this;
    }

    @Override
    public long size() {
      return messages.size();
    }

    @Override
    public boolean hasConsumer() {
      return getsConsumer && isPaused;
    }

    @Override
    public boolean hasUnsettled() {
      return false;
    }

    @Override
    public boolean load(Set<Long> skipped) {
      return true;
    }

    @Override
    public boolean isPausedWithPages() {
      return isPausedWithPages;
    }

    @Override
    public void whilePaused(Runnable work) {
      isPaused = true;
      work.run();
      isPaused = false;
    }

    @Override
    public List<WaitingMessage> next(int limit, Set<Long> skipped) {
      return messages.stream()
          .filter(each -> !skipped.contains(each.coreId()))
          .limit(limit)
          .toList();
    }

    @Override
    public boolean hasMore(Set<Long> skipped) {
      return !next(1, skipped).isEmpty();
    }

    @Override
    public boolean browse(Predicate<WaitingMessage> visitor) {
      return messages.stream().allMatch(visitor);
    }

    @Override
    public void remove(List<WaitingMessage> done) {
      assertThat(isPaused).isTrue();
      assertThat(done).extracting(WaitingMessage::id).isSubsetOf(target.ids);
      messages.removeAll(done);
    }

    @Override
    public void expire(WaitingMessage message) {
      messages.remove(message);
      expired.add(message.id());
    }
  }

  private static final class Restante implements MoveTarget {
    final List<String> ids = new ArrayList<>();
    final List<Integer> batches = new ArrayList<>();
    int limit = Integer.MAX_VALUE;
    int room = Integer.MAX_VALUE;
    String invalid;
    boolean losesAnswer;
    boolean hasBegun;

    @Override
    public String address() {
      return "orders";
    }

    @Override
    public Set<String> stored(List<String> wanted) {
      return wanted.stream().filter(ids::contains).collect(Collectors.toSet());
    }

    @Override
    public Converted convert(WaitingMessage message) {
      int bytes = message.amqp().apply(limit).length;
      if (bytes > limit) {
        throw new ValidationFailedException("payload", "is too large");
      }
      return new Converted(
          OutgoingMessage.of(QueueAddress.of(address()), message.id(), "1"), bytes);
    }

    @Override
    public boolean hasRoom(long messages, long bytes) {
      return ids.size() + messages <= room;
    }

    @Override
    public void begin(int messages) {
      hasBegun = true;
    }

    @Override
    public List<? extends RequestDecision<?>> store(List<OutgoingMessage> messages) {
      batches.add(messages.size());
      List<RequestDecision<Boolean>> results =
          ItemOrder.of(true, messages, each -> address()).decide(messages, this::add);
      if (losesAnswer) {
        throw new RestanteException(ErrorCode.UNKNOWN_OUTCOME, "The answer is lost.");
      }
      return results;
    }

    private RequestDecision<Boolean> add(OutgoingMessage message) {
      if (message.messageId().equals(invalid)) {
        return RequestDecision.refused(new ValidationFailedException("orderingKey", "is required"));
      }
      return hasRoom(1, 0)
          ? RequestDecision.of(ids.add(message.messageId()))
          : RequestDecision.refused(QueueCounterRow.full());
    }
  }
}
