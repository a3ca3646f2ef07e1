package io.restante.amqp.link;

import static io.restante.amqp.peer.Frames.disposition;
import static io.restante.amqp.peer.Frames.flow;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.restante.amqp.connection.Farewell;
import io.restante.amqp.connection.MemoryPeer;
import io.restante.amqp.connection.NodeCase;
import io.restante.error.ErrorCode;
import io.restante.protocol.lease.LeaseOwner;
import io.restante.protocol.resource.Commands;
import io.restante.protocol.resource.Commands.Command;
import io.restante.protocol.resource.FakeQueue;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.qpid.proton.amqp.UnsignedInteger;
import org.apache.qpid.proton.amqp.messaging.Accepted;
import org.apache.qpid.proton.amqp.messaging.Properties;
import org.apache.qpid.proton.amqp.messaging.Released;
import org.apache.qpid.proton.amqp.transport.Attach;
import org.apache.qpid.proton.amqp.transport.DeliveryState;
import org.apache.qpid.proton.amqp.transport.Disposition;
import org.apache.qpid.proton.amqp.transport.Flow;
import org.apache.qpid.proton.amqp.transport.Transfer;
import org.junit.jupiter.api.Test;

/**
 * Random orders of credit, outcomes, commits, failures and time, each with a random end of the
 * link. A seed always gives the same order.
 */
class InterleavingsTest extends NodeCase {
  private static final long SEED = Long.getLong("restante.test.seed", 1);
  private static final int RUNS = 100;
  private static final int MAX_EVENTS = 80;

  @Test
  void eachLeaseIsSettledAndOnlyAcceptedMessagesAreAcknowledged() {
    for (long seed = SEED; seed < SEED + RUNS; seed++) {
      Run run = new Run(seed);
      assertThatCode(run::play).as("the run with the seed %d", seed).doesNotThrowAnyException();
    }
    assertThat(services.count("ACKED")).isGreaterThan(RUNS);
    assertThat(services.count("NACKED CONNECTION_LOST")).isPositive();
  }

  private final class Run {
    private final Random random;
    private final FakeQueue source;
    private final MemoryPeer peer = open();
    private final Map<String, Transfer> unsettled = new LinkedHashMap<>();
    private final Set<String> accepted = new HashSet<>();

    /** The deliveries since the attach: how many the client has seen, and how many it allows. */
    private int seen;

    private int allowed;

    Run(long seed) {
      random = new Random(seed);
      source = services.queue("run-" + seed);
    }

    void play() {
      source.add(random.nextInt(60));
      commands.hold(Commands.Kind.values());
      peer.receiveFrom(0, source.path(), 0);
      for (int events = random.nextInt(MAX_EVENTS); events > 0; events--) {
        if (random.nextInt(4) == 0) {
          threads.together(
              () -> {
                actAsDatabase();
                settleOne();
              });
        } else {
          act();
        }
        readFrames();
      }
      end();
      IntStream.range(0, 5).forEach(i -> actAsDatabase());
      commands.resume();
      // A failed settlement is repeated after this pause.
      threads.pass(LeaseOwner.RETRY_DELAY);

      List<String> ids = source.ids();
      List<String> states = source.states();
      assertThat(states).doesNotContain("LEASED", "LEASE_EXPIRED");
      assertThat(
              IntStream.range(0, ids.size())
                  .filter(i -> states.get(i).equals("ACKED"))
                  .mapToObj(ids::get))
          .containsExactlyInAnyOrderElementsOf(accepted);
      everythingIsGivenBack();
    }

    private void act() {
      switch (random.nextInt(8)) {
        case 0, 1 -> {
          allowed = seen + random.nextInt(20);
          Flow flow = flow(0, allowed - seen);
          flow.setDeliveryCount(UnsignedInteger.valueOf(seen));
          flow.setDrain(random.nextInt(5) == 0);
          peer.send(flow);
        }
        case 2 -> settleOne();
        case 3 -> source.add(1 + random.nextInt(10));
        case 4 -> threads.pass(Duration.ofMillis(random.nextInt(5) == 0 ? 500 : 20));
        default -> actAsDatabase();
      }
    }

    private void actAsDatabase() {
      List<Command<?>> held = commands.held();
      if (held.isEmpty()) {
        return;
      }
      Command<?> command = held.get(random.nextInt(held.size()));
      switch (random.nextInt(8)) {
        case 0, 1 -> command.commit();
        case 2 -> {
          // A receive that fails after its commit leaves leases that only their expiry can end.
          if (!command.isCommitted()) {
            command.fail(ErrorCode.UNAVAILABLE);
          }
        }
        default -> command.finish();
      }
    }

    private void settleOne() {
      if (unsettled.isEmpty()) {
        return;
      }
      String id = List.copyOf(unsettled.keySet()).get(random.nextInt(unsettled.size()));
      boolean accepts = random.nextInt(4) > 0;
      if (accepts) {
        accepted.add(id);
      }
      DeliveryState outcome = accepts ? Accepted.getInstance() : Released.getInstance();
      peer.send(disposition(unsettled.remove(id), outcome, random.nextBoolean()));
    }

    private void readFrames() {
      while (peer.hasFrames()) {
        Object body = peer.next();
        if (body instanceof Transfer transfer) {
          String id = (String) peer.section(Properties.class).getMessageId();
          assertThat(++seen).as("deliveries").isLessThanOrEqualTo(allowed);
          assertThat(accepted).doesNotContain(id);
          assertThat(unsettled.put(id, transfer)).as("an earlier transfer of %s", id).isNull();
        } else if (body instanceof Flow drained) {
          seen = drained.getDeliveryCount().intValue();
          assertThat(seen).as("deliveries after a drain").isEqualTo(allowed);
        } else {
          assertThat(body).isInstanceOfAny(Attach.class, Disposition.class);
        }
      }
    }

    private void end() {
      List<Farewell> farewells = List.of(Farewell.values());
      int way = random.nextInt(farewells.size() + 1);
      if (way < farewells.size()) {
        peer.send(farewells.get(way).frame());
      } else {
        peer.close();
      }
    }
  }
}
