package io.restante.test.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.durability.Retries;
import io.restante.test.durability.Workload;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OwnServer;
import io.restante.test.queue.RestQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Jobs move 1,000 dead letters to a queue whose forward sends them to another domain. Each arrives
 * once.
 */
public final class MoveWorkload implements Workload {
  private static final int MESSAGES = 1_000;

  /** Each kill meets a job of this size. The last job moves the rest. */
  private static final int PART = 400;

  private final RestQueue source;
  private final RestQueue exit;
  private final RestQueue target;
  private final List<String> ids = IntStream.range(0, MESSAGES).mapToObj(i -> "m" + i).toList();
  private final List<String> jobs = new ArrayList<>();

  public MoveWorkload(OwnServer own) {
    TestDomain domain = TestDomain.newDomain(own.admin(0));
    source = RestQueue.in(domain, Map.of());
    exit = RestQueue.in(domain, Map.of("maxLeaseSeconds", 4, "maxAttempts", 100));
    target = RestQueue.in(TestDomain.newDomain(own.admin(0)), Map.of());
  }

  @Override
  public void start() {
    source.enqueueAll(ids);
    source.parkAll();
    exit.caller()
        .put(exit.path() + "/forward", Map.of("domain", target.domain(), "queue", target.name()))
        .expect(201);
  }

  @Override
  public void awaitProgress() {
    String job = startJob(Map.of("max", PART, "to", exit.name(), "ratePerSecond", 50));
    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> source.redrive(job),
            found -> found.path("redriven").asInt() > 0 || found.has("finishedAt"));
  }

  @Override
  public void verify() {
    startJob(Map.of("max", MESSAGES, "to", exit.name()));
    List<JsonNode> finished = jobs.stream().map(source::awaitRedrive).toList();
    await().atMost(Duration.ofMinutes(2)).until(() -> exit.counter("storedMessages") == 0);

    assertThat(finished.stream().mapToInt(job -> job.path("redriven").asInt()).sum())
        .isEqualTo(MESSAGES);
    assertThat(source.counter("storedMessages")).isZero();
    assertThat(target.drain()).containsExactlyInAnyOrderElementsOf(ids);
  }

  @Override
  public void close() {
    Retries.until(() -> exit.caller().delete(exit.path() + "/forward"), Retries::isDecided);
  }

  private String startJob(Map<String, ?> fields) {
    RestQueue keyed = source.as(source.caller().withKey(TestDomain.unique("job")));
    jobs.add(Retries.untilSuccess(() -> keyed.startRedrive(fields)).text("jobId"));
    return jobs.get(jobs.size() - 1);
  }
}
