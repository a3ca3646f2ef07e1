package io.restante.test.failover;

import static org.awaitility.Awaitility.await;

import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.Soak;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The faults of {@link DatabaseFaultsIT}. Each has ended when {@link #inject} returns. */
enum DatabaseFault {

  /** The network closes all connections. */
  CUT(5) {
    @Override
    void inject(ReplicatedSetup setup) {
      setup.relays().forEach(Relay::cut);
    }
  },

  /** The answers to commits are lost. */
  CUT_COMMITS(5) {
    @Override
    void inject(ReplicatedSetup setup) {
      List<Relay> relays = setup.relaysToThePrimary();
      relays.forEach(relay -> relay.cutCommits(5));
      await().atMost(TIMEOUT).until(() -> relays.stream().allMatch(Relay::hasCutTheCommits));
    }
  },

  /** An administrator ends the sessions. */
  KILL_SESSIONS(3) {
    @Override
    void inject(ReplicatedSetup setup) throws SQLException {
      setup.onThePrimary("KILL USER restante");
    }
  },

  /** The open connections carry nothing any more. The server keeps their locks. */
  SILENCE(2) {
    @Override
    void inject(ReplicatedSetup setup) {
      setup.relays().forEach(Relay::silence);
    }
  },

  /** Nothing reaches the primary until both nodes say so. */
  UNREACHABLE(1) {
    @Override
    void inject(ReplicatedSetup setup) {
      setup.relaysToThePrimary().forEach(relay -> relay.setUnreachable(true));
      awaitReadiness(setup.own(), 503);
      setup.relays().forEach(relay -> relay.setUnreachable(false));
    }
  },

  /** The primary is read-only until both nodes say so. */
  READ_ONLY(2) {
    @Override
    void inject(ReplicatedSetup setup) throws SQLException {
      setup.onThePrimary("SET GLOBAL read_only = ON");
      awaitReadiness(setup.own(), 503);
      setup.onThePrimary("SET GLOBAL read_only = OFF");
    }
  },

  /** The replica becomes the primary, by the steps of the guide. */
  SWITCHOVER(1) {
    @Override
    void inject(ReplicatedSetup setup) throws SQLException, IOException {
      setup.switchOver(true);
    }
  },

  /** The same, but the nodes keep their connections to the read-only server. */
  SWITCHOVER_WITH_OLD_SESSIONS(1) {
    @Override
    void inject(ReplicatedSetup setup) throws SQLException, IOException {
      setup.switchOver(false);
    }
  };

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** How often the fault occurs among 20 of the long form. */
  private final int share;

  DatabaseFault(int share) {
    this.share = share;
  }

  abstract void inject(ReplicatedSetup setup) throws SQLException, IOException;

  /** Returns each fault once, or 200 faults in a random order for the long form. */
  static List<DatabaseFault> plan() {
    List<DatabaseFault> plan = new ArrayList<>();
    for (DatabaseFault fault : values()) {
      plan.addAll(Collections.nCopies(Soak.repeats(1, 10 * fault.share), fault));
    }
    if (Soak.ON) {
      Collections.shuffle(plan);
    }
    return plan;
  }

  static void awaitReadiness(OwnServer own, int status) {
    for (int node = 0; node < own.size(); node++) {
      RestClient health = RestClient.at(own.rootUri(node).resolve("health"));
      await().atMost(TIMEOUT).until(() -> health.get("/ready"), reply -> reply.status() == status);
    }
  }
}
