package io.restante.test.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TwoNodes;
import io.restante.test.mailbox.RestDevice;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.webhook.EventStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Revokes access in each way, beside requests that load the caches of both nodes, and beside
 * faults. No request succeeds that begins two seconds after the answer to its revocation. No
 * stream, long poll or stalled read gets content after this time. This holds on a machine of any
 * speed. A caller whose mailbox or domain is deleted and created again never gets the new mail.
 * {@code -Drestante.test.seed} repeats an order.
 */
@OnTwoNodes
@Isolated
class SeededRevocationOnTwoNodesIT {
  private static final Duration PROMISE = Duration.ofSeconds(2);
  private static final Duration KEY_FILE_INTERVAL = Duration.ofSeconds(10);
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final List<Integer> NODES = List.of(0, 1);

  private enum Revocation {
    TOKEN,
    GRANT,
    PRINCIPAL,
    SUBJECT,
    MOVED_SUBJECT,
    SIGNING_KEY,
    MAILBOX,
    DOMAIN;

    boolean deletes() {
      return this == MAILBOX || this == DOMAIN;
    }
  }

  private enum Fault {
    NONE,
    LOG_IS_LOCKED,
    READS_STALL,
    WRITER_IS_KILLED,
    DATABASE_IS_KILLED
  }

  private final long seed = Long.getLong("restante.test.seed", new Random().nextLong());
  private final Random random = new Random(seed);
  private final OwnServer own = TwoNodes.running();
  private final TestDomain domain = TestDomain.newDomain(own.admin(0));
  private final List<Device> devices = new CopyOnWriteArrayList<>();
  private final List<String> violations = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService load = Executors.newScheduledThreadPool(NODES.size());
  private IdentityProvider provider;

  @AfterEach
  void stop() {
    load.shutdownNow();
    own.startMissing();
    NODES.forEach(node -> introduce(node).close());
  }

  @Test
  void revokedCallerGetsNothingAfterTwoSeconds(@TempDir Path directory) throws SQLException {
    provider = IdentityProvider.withoutServer(directory);
    for (Fault fault : Fault.values()) {
      provider.addKey(fault.name(), "EC", 256);
    }
    provider.write();
    for (int node : NODES) {
      introduce(node);
      var unused =
          load.scheduleWithFixedDelay(
              () -> devices.forEach(device -> device.pull(node)), 0, 20, TimeUnit.MILLISECONDS);
    }
    Device bystander = new Device(Revocation.SUBJECT, Fault.NONE);

    for (Fault fault : shuffled(Fault.values())) {
      revokeBeside(fault);

      assertThat(violations).as("%s with the seed %d", fault, seed).isEmpty();
      awaitOnNodes(node -> bystander.pull(node) == 200);
    }
  }

  private void revokeBeside(Fault fault) throws SQLException {
    devices.clear();
    shuffled(Revocation.values()).forEach(way -> devices.add(new Device(way, fault)));
    awaitOnNodes(node -> devices.stream().allMatch(device -> device.pull(node) == 200));
    int writer = random.nextInt(NODES.size());
    int other = 1 - writer;
    List<CompletableFuture<Reply>> waiting =
        devices.stream().map(device -> device.send(other, "?after=1&waitSeconds=20")).toList();
    List<EventStream> streams = devices.stream().map(device -> device.stream(other)).toList();
    // A deletion would wait for the table that stalls the reads.
    revoke(writer, Revocation::deletes);
    if (fault == Fault.READS_STALL) {
      revokeWhileReadsStall(writer);
    } else {
      revoke(writer, way -> !way.deletes());
    }
    switch (fault) {
      case NONE, READS_STALL -> awaitLateAnswers(other);
      case LOG_IS_LOCKED -> {
        LockedTable log = new LockedTable(own.openDatabase(), "change_log");
        try (log) {
          awaitLateAnswers(other);
        }
      }
      case WRITER_IS_KILLED -> own.node(writer).kill();
      case DATABASE_IS_KILLED -> {
        own.database().kill();
        awaitLateAnswers(other);
      }
    }
    own.startMissing();

    NODES.forEach(this::awaitLateAnswers);
    awaitOnNodes(node -> devices.stream().allMatch(device -> device.isRefused(node)));
    devices.forEach(device -> device.mailbox.submit("too-late").expect(201));
    assertThat(waiting)
        .as("%s with the seed %d", fault, seed)
        .noneMatch(poll -> poll.join().text().contains("too-late"));
    for (EventStream stream : streams) {
      await().atMost(LIMIT).until(() -> !stream.isOpen() || hasLateEnvelope(stream));
      stream.close();
      assertThat(hasLateEnvelope(stream))
          .as("a stream, %s with the seed %d", fault, seed)
          .isFalse();
    }
  }

  private void revoke(int writer, Predicate<Revocation> ways) {
    devices.stream()
        .filter(device -> ways.test(device.way))
        .forEach(device -> device.revoke(own.admin(writer)));
  }

  private static boolean hasLateEnvelope(EventStream stream) {
    return stream.lines().stream().anyMatch(line -> line.contains("too-late"));
  }

  /** The pulls begin before the revocations, and can read only when these have taken effect. */
  private void revokeWhileReadsStall(int writer) throws SQLException {
    Map<String, CompletableFuture<Reply>> stalled = new HashMap<>();
    try (LockedTable envelopes = new LockedTable(own.openDatabase(), "envelope")) {
      for (int node : NODES) {
        devices.forEach(
            device -> stalled.put(device.way + " on node " + node, device.send(node, "")));
      }
      envelopes.awaitStatement("envelope");
      revoke(writer, way -> !way.deletes());
      await().atMost(LIMIT).until(() -> devices.stream().allMatch(Device::isLate));
    }
    stalled.forEach(
        (pull, reply) -> {
          if (reply.join().status() == 200) {
            violations.add("the stalled pull of " + pull);
          }
        });
  }

  private void awaitLateAnswers(int node) {
    await()
        .atMost(LIMIT)
        .until(() -> devices.stream().allMatch(device -> device.lateAnswers.get(node) > 0));
  }

  private static void awaitOnNodes(IntPredicate condition) {
    await().atMost(LIMIT).until(() -> NODES.stream().allMatch(condition::test));
  }

  private LiveSettings introduce(int node) {
    return provider.introduce(
        own.settings(node)
            .set("restante.ratelimit.unauthenticated.per-minute", "unlimited")
            .set("restante.ratelimit.refused.per-minute", "unlimited"));
  }

  private <T> List<T> shuffled(T[] values) {
    List<T> order = new ArrayList<>(List.of(values));
    Collections.shuffle(order, random);
    return order;
  }

  /** A principal that pulls from its mailbox. */
  private final class Device {
    private final RestMailbox mailbox;
    private final TestPrincipal principal;
    private final String path;
    private final AtomicIntegerArray lateAnswers = new AtomicIntegerArray(NODES.size());
    private final String subject = TestDomain.unique("device");
    private final Revocation way;
    private final String key;
    private final String token;

    /** Null until the revocation. */
    private volatile Long deadline;

    Device(Revocation way, Fault fault) {
      this.way = way;
      this.key = way == Revocation.SIGNING_KEY ? fault.name() : "ec";
      TestDomain home = way == Revocation.DOMAIN ? TestDomain.newDomain(domain.admin()) : domain;
      if (way == Revocation.MAILBOX) {
        this.mailbox = home.mailboxNamed(subject);
        this.principal = RestDevice.named(home, subject).enrol();
      } else {
        this.mailbox = home.mailbox();
        this.principal = home.receiver();
      }
      this.path = "/principals/" + principal.id();
      mailbox.submit("early").expect(201);
      domain.admin().put(path + "/subject", Map.of("subject", subject)).expect(200);
      Map<String, Object> claims = IdentityProvider.claims(subject);
      claims.put("exp", IdentityProvider.seconds(3_600));
      boolean hasJwt =
          switch (way) {
            case TOKEN -> false;
            case SUBJECT, MOVED_SUBJECT, SIGNING_KEY -> true;
            case GRANT, PRINCIPAL, MAILBOX, DOMAIN -> random.nextBoolean();
          };
      this.token = hasJwt ? provider.sign(key, claims) : principal.token();
    }

    void revoke(RestClient admin) {
      Duration limit = PROMISE;
      switch (way) {
        case TOKEN -> admin.delete(path + "/tokens/" + principal.tokenId()).expect(204);
        case GRANT ->
            admin
                .with("If-Match", "\"2\"")
                .put(path + "/grants", Map.of("grants", List.of()))
                .expect(200);
        case PRINCIPAL -> admin.delete(path).expect(204);
        case SUBJECT -> admin.delete(path + "/subject").expect(204);
        case MOVED_SUBJECT -> {
          String next = "/principals/" + domain.principal().id();
          admin.delete(path + "/subject").expect(204);
          admin.put(next + "/subject", Map.of("subject", subject)).expect(200);
        }
        case SIGNING_KEY -> {
          provider.removeKey(key);
          provider.write();
          limit = limit.plus(KEY_FILE_INTERVAL);
        }
        case MAILBOX, DOMAIN -> {
          RestMailbox next = mailbox.as(admin);
          next.delete(true).expect(204);
          if (way == Revocation.DOMAIN) {
            admin.delete("/domains/" + next.domain()).expect(204);
            admin.put("/domains/" + next.domain(), Map.of()).expect(201);
          }
          next.put(Map.of()).expect(201);
          next.submit("too-late-of-the-next-owner").expect(201);
        }
      }
      deadline = System.nanoTime() + limit.toNanos();
    }

    boolean isRefused(int node) {
      boolean hasValidToken =
          way == Revocation.GRANT || way == Revocation.MOVED_SUBJECT || way.deletes();
      return pull(node) == (hasValidToken ? 404 : 401);
    }

    boolean isLate() {
      Long end = deadline;
      return end != null && System.nanoTime() - end >= 0;
    }

    EventStream stream(int node) {
      URI uri = URI.create(own.baseUri(node) + mailbox.path() + "/events?content=true");
      EventStream stream = EventStream.open(HttpRequest.newBuilder(uri), token);
      stream.awaitEnvelopes(List.of("early"));
      return stream;
    }

    /** Returns the status, or 0 if the node does not answer. */
    int pull(int node) {
      boolean isLate = isLate();
      Reply reply = send(node, "").exceptionally(killed -> null).join();
      int status = reply == null ? 0 : reply.status();
      if (status == 200 && (isLate || reply.text().contains("next-owner"))) {
        violations.add(way + " on node " + node);
      }
      if (isLate && status != 0) {
        lateAnswers.incrementAndGet(node);
      }
      return status;
    }

    CompletableFuture<Reply> send(int node, String query) {
      return own.admin(node)
          .withToken(token)
          .sendAsync("GET", mailbox.path() + "/envelopes" + query, null);
    }
  }
}
