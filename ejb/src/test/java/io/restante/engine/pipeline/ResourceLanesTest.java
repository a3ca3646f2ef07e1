package io.restante.engine.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.platform.config.MemoryBudget;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs requests that need several resources of two kinds, on many workers. */
@Timeout(30)
class ResourceLanesTest {
  private static final int RESOURCES = 5;
  private static final int REQUESTS = 3_000;
  private static final ResourceId MAILBOX = ResourceKind.MAILBOX.resource(1);
  private static final ResourceId QUEUE = ResourceKind.QUEUE.resource(1);

  private final ResourceLanes lanes = new ResourceLanes();
  private final Set<ResourceId> held = ConcurrentHashMap.newKeySet();
  private final Map<ResourceId, List<Integer>> order = new ConcurrentHashMap<>();
  private final AtomicInteger collisions = new AtomicInteger();
  private final Map<ResourceKind, WritePipeline<Request, Integer>> pipelines =
      Map.of(ResourceKind.MAILBOX, open("mailbox"), ResourceKind.QUEUE, open("queue"));
  private final PipelineBacklog<String, String> backlog =
      new PipelineBacklog<>(new PipelineConfig(1, 16, 1_000_000, 100, 1_000), new ResourceLanes());

  private record Request(int number, List<ResourceId> resources) {}

  @AfterEach
  void close() {
    WritePipeline.close(pipelines.values(), Deadline.in(Duration.ofSeconds(30)));
  }

  @RepeatedTest(5)
  void batchesShareNoResourceAndEachResourceKeepsItsOrder() {
    Random random = new Random();
    Map<ResourceId, List<Integer>> expected = new ConcurrentHashMap<>();
    List<CompletableFuture<Integer>> answers = new ArrayList<>();
    for (int i = 0; i < REQUESTS; i++) {
      Request request = new Request(i, resources(random));
      request.resources().forEach(id -> add(expected, id, request.number()));
      answers.add(submit(request));
    }
    answers.forEach(CompletableFuture::join);

    assertThat(collisions).hasValue(0);
    assertThat(order).isEqualTo(expected);
  }

  @Test
  void requestsForOneResourceMayUseAQuarterOfTheLimit() {
    PipelineAdmission admission = new PipelineAdmission(100, 1_000, new MemoryBudget(1_000));
    ResourceId busy = ResourceKind.QUEUE.resource(1);

    assertThat(IntStream.range(0, 100).filter(i -> admission.admit(busy, 1)).count()).isEqualTo(25);
    assertThat(admission.admit(ResourceKind.QUEUE.resource(2), 1)).isTrue();
    admission.leave(busy, 1);
    assertThat(admission.admit(busy, 1)).isTrue();
  }

  @Test
  void requestKeepsItsPlaceBehindOthersWhileItWaitsForAForeignLock() {
    ResourceId first = ResourceKind.MAILBOX.resource(1);
    ResourceId second = ResourceKind.MAILBOX.resource(2);
    ResourceId third = ResourceKind.MAILBOX.resource(3);
    RequestTicket<String, String> earlier = offer(second);
    RequestTicket<String, String> batch = offer(first, second, third);
    assertThat(backlog.take()).containsExactly(earlier, batch);

    assertThat(backlog.postpone(Map.of(earlier, second, batch, first))).containsExactly(earlier);

    assertThat(offer(second).requestsBefore()).isEqualTo(1);
    assertThat(offer(first).requestsBefore()).isEqualTo(1);
    assertThat(offer(third).requestsBefore()).isZero();
  }

  @Test
  void finishedRequestDoesNotRunAgainWithAnEarlierOneThatWaitsForALock() {
    RequestTicket<String, String> waiting = offer(MAILBOX, QUEUE);
    RequestTicket<String, String> finished = offer(MAILBOX);
    assertThat(backlog.take()).containsExactly(waiting, finished);

    backlog.finish(List.of(finished));
    backlog.postpone(Map.of(waiting, QUEUE));
    RequestTicket<String, String> later = offer(MAILBOX);

    assertThat(backlog.takeWith(waiting)).containsExactly(waiting, later);
  }

  @Test
  void requestsInABlockedLaneLeaveTheLanesOfLaterResources() {
    ResourceId otherQueue = ResourceKind.QUEUE.resource(2);
    RequestTicket<String, String> first = offer(QUEUE, MAILBOX);
    assertThat(backlog.take()).containsExactly(first);
    RequestTicket<String, String> second = offer(otherQueue, MAILBOX);
    RequestTicket<String, String> receive = offer(QUEUE);

    backlog.postpone(Map.of(first, MAILBOX));
    RequestTicket<String, String> third = offer(QUEUE, MAILBOX);
    assertThat(backlog.take()).containsExactly(receive);
    backlog.finish(List.of(receive));
    RequestTicket<String, String> fourth = offer(QUEUE, MAILBOX);

    assertThat(offer(QUEUE).requestsBefore()).isZero();
    assertThat(offer(otherQueue).requestsBefore()).isZero();
    assertThat(backlog.takeWith(first)).containsExactly(first, second, third, fourth);
  }

  @Test
  void laneIsBlockedOnlyUntilTheRequestThatMetTheLockIsDone() {
    RequestTicket<String, String> first = offer(MAILBOX);
    assertThat(backlog.take()).containsExactly(first);
    backlog.postpone(Map.of(first, MAILBOX));
    offer(MAILBOX);

    backlog.finish(List.of(first));
    offer(QUEUE, MAILBOX);

    assertThat(offer(QUEUE).requestsBefore()).isEqualTo(1);
  }

  private RequestTicket<String, String> offer(ResourceId... resources) {
    RequestTicket<String, String> ticket =
        new RequestTicket<>(
            backlog, "", new LinkedHashSet<>(List.of(resources)), new RequestSize(1, 1));
    assertThat(backlog.offer(ticket)).isTrue();
    return ticket;
  }

  /** Returns one to three resources, in any order. */
  private static List<ResourceId> resources(Random random) {
    Set<ResourceId> resources = new HashSet<>();
    int count = 1 + random.nextInt(3);
    while (resources.size() < count) {
      ResourceKind kind = random.nextBoolean() ? ResourceKind.MAILBOX : ResourceKind.QUEUE;
      resources.add(kind.resource(random.nextInt(RESOURCES)));
    }
    return List.copyOf(resources);
  }

  private CompletableFuture<Integer> submit(Request request) {
    return pipelines.get(request.resources().get(0).kind()).submit(request).toCompletableFuture();
  }

  private WritePipeline<Request, Integer> open(String name) {
    return new WritePipeline<>(
        name,
        new PipelineConfig(4, 16, 1_000_000, 100_000, 1_000_000_000),
        Request::resources,
        request -> new RequestSize(1, 1),
        this::run,
        new PipelineResources(
            Thread::new,
            Runnable::run,
            task -> new Thread(task).start(),
            new MeterFactory(new SimpleMeterRegistry()),
            lanes));
  }

  private List<RequestDecision<Integer>> run(
      List<Request> requests, BatchTransaction.Attempt attempt) {
    Set<ResourceId> locked = new HashSet<>();
    requests.stream().map(Request::resources).flatMap(Collection::stream).forEach(locked::add);
    locked.stream().filter(id -> !held.add(id)).forEach(id -> collisions.incrementAndGet());
    for (Request request : requests) {
      request.resources().forEach(id -> add(order, id, request.number()));
    }
    LockSupport.parkNanos(1_000);
    held.removeAll(locked);
    return requests.stream().map(request -> RequestDecision.of(request.number())).toList();
  }

  private static void add(Map<ResourceId, List<Integer>> lists, ResourceId id, int number) {
    lists.computeIfAbsent(id, key -> new ArrayList<>()).add(number);
  }
}
