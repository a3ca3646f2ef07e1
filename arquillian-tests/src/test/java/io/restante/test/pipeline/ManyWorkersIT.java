package io.restante.test.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.queue.RestQueue.Given;
import io.restante.test.start.Redeployment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * A node with many workers. Requests that need the same queue or mailbox do not wait for each other
 * in the database.
 */
@OnFaultServer
class ManyWorkersIT {
  private static final int ROUNDS = 30;
  private static final int CLIENTS = 8;
  private static final int RESOURCES = 4;

  private final OwnServer own = FaultServer.running();

  @Test
  void requestsForSeveralResourcesNeverWaitForLocksOfTheirOwnNode() {
    try (Redeployment ear = Redeployment.on(own)) {
      ear.with(Map.of("restante.pipeline.workers", "8"), this::useSharedResources);
    }
  }

  private void useSharedResources() {
    TestDomain domain = TestDomain.newDomain(own.admin(0));
    List<RestQueue> queues =
        IntStream.range(0, RESOURCES).mapToObj(i -> RestQueue.in(domain, Map.of())).toList();
    List<RestMailbox> mailboxes =
        IntStream.range(0, RESOURCES).mapToObj(i -> domain.mailbox()).toList();
    RestQueue busy = queues.get(0);
    List<Given> given = new ArrayList<>();
    int settled = 0;
    for (int round = 0; round < ROUNDS; round++) {
      List<CompletableFuture<Reply>> receives = new ArrayList<>();
      List<CompletableFuture<Reply>> others = new ArrayList<>();
      for (int client = 0; client < CLIENTS; client++) {
        String id = "m" + round + "-" + client;
        int other = 1 + client % (RESOURCES - 1);
        others.add(send(id, busy, queues.get(other)));
        receives.add(busy.receiveAsync(Map.of()));
        others.add(submit(id, mailboxes.get(other), mailboxes.get(0)));
      }
      given.forEach(delivery -> others.add(acknowledge(busy, delivery)));
      settled += given.size();
      given.clear();
      receives.forEach(answer -> given.addAll(RestQueue.deliveries(answer.join())));
      others.forEach(answer -> answer.join().expect(200));
    }

    assertThat(settled).isPositive();
    assertThat(busy.counter("storedMessages")).isEqualTo(ROUNDS * CLIENTS - settled);
    assertThat(mailboxes.get(0).count()).isEqualTo(ROUNDS * CLIENTS);
    for (String pipeline : List.of("queue", "mailbox")) {
      assertThat(Metrics.ofPipeline(own.node(0), pipeline, "contended_total")).isZero();
      assertThat(Metrics.ofPipeline(own.node(0), pipeline, "repetitions_total")).isZero();
    }
  }

  private static CompletableFuture<Reply> send(String id, RestQueue... queues) {
    List<?> items =
        Arrays.stream(queues)
            .map(queue -> RestQueue.message(id, Map.of("queue", queue.name())))
            .toList();
    return post(queues[0].caller(), "/domains/" + queues[0].domain() + "/messages", items);
  }

  private static CompletableFuture<Reply> submit(String id, RestMailbox... mailboxes) {
    List<?> items =
        Arrays.stream(mailboxes)
            .map(
                mailbox -> RestMailbox.envelope(id, new byte[1], Map.of("mailbox", mailbox.name())))
            .toList();
    return post(mailboxes[0].caller(), "/domains/" + mailboxes[0].domain() + "/envelopes", items);
  }

  private static CompletableFuture<Reply> acknowledge(RestQueue queue, Given delivery) {
    return post(
        queue.caller(),
        queue.path() + "/deliveries/ack",
        List.of(Map.of("token", delivery.token())));
  }

  private static CompletableFuture<Reply> post(RestClient caller, String path, List<?> items) {
    return caller.sendAsync("POST", path, Map.of("items", items));
  }
}
