package io.restante.delivery.push;

import static io.restante.queue.MessageState.ACKED;
import static io.restante.queue.MessageState.DEAD_LETTERED;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.delivery.push.FakeEndpoint.Call;
import io.restante.delivery.push.outcome.CallFailureCause;
import io.restante.platform.backoff.Failing;
import io.restante.platform.http.HttpFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Two nodes push for half an hour to an endpoint that answers at random: with statuses, delays,
 * broken answers and outages. The seed of a failed test repeats it. {@code -Drestante.test.seeds}
 * sets their number.
 */
class RandomEndpointTest extends PushWorkerCase {
  private static final int SECONDS = 1_800;
  private static final int BROKEN = -1;
  private static final int REFUSED = -2;
  private static final List<Integer> OF_MESSAGES = List.of(500, 404, 422, 502, 504, 410, BROKEN);
  private static final List<Integer> OF_OUTAGES = List.of(502, 504, 410, 503, 429, REFUSED);

  private final MemoryQueue source = rig.newQueue(5);

  /** The answer that each failing message always gets. */
  private final Map<String, Integer> failing = new HashMap<>();

  private final Set<String> flaky = new HashSet<>();

  /** The seconds that each good message has waited since its send or the last outage. */
  private final Map<String, Integer> waited = new HashMap<>();

  private final Set<String> good = new HashSet<>();
  private final Set<String> accepted = new HashSet<>();
  private final Map<Integer, List<Call>> answerAt = new HashMap<>();

  private Random random;
  private int now;
  private int outage;
  private int outageEnd;
  private int retryAfter;
  private int askedToWaitUntil;

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("restante.test.seeds", 2));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("thorough")
  void goodMessagesArriveSoonAndNoneIsParked(int seed) {
    random = new Random(seed);
    rig.startNode(8);
    endpoint.handling(this::answerSoonerOrLater);
    rig.put(source, URL, 4);

    for (now = 0; now < SECONDS || !waited.isEmpty(); now++) {
      if (now < SECONDS) {
        sendSome();
        beginOutageSometimes();
      }
      answerAt.getOrDefault(now, List.of()).forEach(this::answer);
      rig.pass(1);
      countWaits();
    }

    assertThat(good).hasSizeGreaterThan(50);
    assertThat(source.in(ACKED)).containsAll(good).hasSameElementsAs(accepted);
    assertThat(source.in(DEAD_LETTERED)).isNotEmpty();
    assertThat(good).allSatisfy(id -> assertThat(source.message(id).attempts()).isLessThan(4));
  }

  private void sendSome() {
    int burst = random.nextInt(400) == 0 ? 60 : 0;
    for (int i = random.nextInt(8) == 0 ? -1 : 0; i < burst; i++) {
      String id = "m" + source.messages().size();
      int kind = i < 0 ? random.nextInt(10) : 0;
      if (kind == 0) {
        failing.put(id, pick(OF_MESSAGES));
      } else if (kind == 1) {
        flaky.add(id);
      } else {
        good.add(id);
        waited.put(id, 0);
      }
      source.send(1);
    }
  }

  private void beginOutageSometimes() {
    if (now > outageEnd && random.nextInt(200) == 0) {
      outage = pick(OF_OUTAGES);
      // After two minutes, a single message that gets 504 counts as the cause.
      outageEnd = now + 1 + random.nextInt(outage == 504 ? 110 : 400);
      retryAfter = random.nextInt(3) == 0 ? 1 + random.nextInt(90) : 0;
    }
  }

  private void answerSoonerOrLater(Call call) {
    if (random.nextInt(5) == 0) {
      answerAt.computeIfAbsent(now + 1 + random.nextInt(3), key -> new ArrayList<>()).add(call);
    } else {
      answer(call);
    }
  }

  private void answer(Call call) {
    String id = call.messageId();
    boolean down = now < outageEnd;
    int usual = flaky.contains(id) && random.nextBoolean() ? pick(OF_MESSAGES) : 200;
    int status = down ? outage : failing.getOrDefault(id, usual);
    if (status < 0) {
      call.fail(status == BROKEN ? HttpFailure.CONNECTION_FAILED : HttpFailure.CONNECT_FAILED);
    } else if (down && retryAfter > 0) {
      askedToWaitUntil = now + retryAfter + 1;
      call.answer(status, Duration.ofSeconds(retryAfter));
    } else {
      call.answer(status);
    }
    if (status == 200) {
      accepted.add(id);
      waited.remove(id);
    }
  }

  /** An outage lasts until the push has probed the endpoint. */
  private void countWaits() {
    Failing state = rig.failing(source);
    boolean excused =
        now < Math.max(outageEnd, askedToWaitUntil)
            || (state != null && CallFailureCause.of(state.code()) == CallFailureCause.ENDPOINT);
    waited.replaceAll((id, seconds) -> excused ? 0 : seconds + 1);
    assertThat(waited.values()).as("waits at second %d", now).allMatch(seconds -> seconds <= 60);
    assertThat(now).isLessThan(2 * SECONDS);
  }

  private int pick(List<Integer> all) {
    return all.get(random.nextInt(all.size()));
  }
}
