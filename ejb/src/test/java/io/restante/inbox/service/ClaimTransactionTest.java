package io.restante.inbox.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.engine.prepared.CommitId;
import io.restante.engine.prepared.PreparedCommit;
import io.restante.inbox.InboxClaim;
import io.restante.inbox.InboxScope;
import io.restante.inbox.MessageId;
import io.restante.platform.time.ClockReading;
import io.restante.platform.time.Deadline;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ClaimTransactionTest {
  private static final Instant DECIDED = Instant.parse("2027-01-01T00:00:00Z");
  private static final MessageKey MESSAGE =
      new MessageKey(new InboxScope("main", "orders"), new MessageId("1"));

  private final List<String> calls = new ArrayList<>();

  @Test
  void recentDecisionCommitsItsReservation() {
    completedAfter(Duration.ofMinutes(5)).reserve();

    assertThat(calls).containsExactly("commit");
  }

  @Test
  void decisionThatThePruningMayMissCommitsNoReservation() {
    ClaimTransaction claims = completedAfter(Duration.ofMinutes(5).plusMillis(1));

    assertThatThrownBy(claims::reserve).hasMessageContaining("five minutes");
    assertThat(calls).isEmpty();
  }

  private ClaimTransaction completedAfter(Duration age) {
    ClaimConnections connections =
        new ClaimConnections() {
          @Override
          Connection borrow() {
            return (Connection)
                Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {Connection.class},
                    (proxy, method, arguments) -> calls.add(method.getName()));
          }
        };
    ReservationStore store =
        new ReservationStore() {
          @Override
          void reserve(
              Connection connection, PreparedCommit commit, int part, MessageKey message) {}
        };
    ClaimTransaction claims =
        new ClaimTransaction(
            new OldDecision(),
            Deadline.in(Duration.ZERO),
            connections,
            store,
            () -> ClockReading.agreed(DECIDED.plus(age)));
    claims.claim(MESSAGE, connection -> new InboxClaim.Claimed(1));
    claims.complete(MESSAGE);
    return claims;
  }

  private static final class OldDecision implements ApplicationDecisions.Decision {
    @Override
    public String datasource() {
      return "java:/Shop";
    }

    @Override
    public PreparedCommit record() {
      return new PreparedCommit(CommitId.at(DECIDED), datasource(), "shop", "node", null, false);
    }

    @Override
    public CompletableFuture<Boolean> end(boolean isReportedAsCommitted) {
      return CompletableFuture.completedFuture(isReportedAsCommitted);
    }
  }
}
