package io.restante.test.client.worker;

import io.restante.client.RestanteClient;
import io.restante.queue.QueueAddress;
import io.restante.test.harness.Program;
import io.restante.test.harness.TestServer;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ForkJoinPool;

/**
 * An application with a wrong clock, whose handlers take more than ten leases. All threads of its
 * pools are blocked.
 */
public final class SlowWorkerProcess {
  static final int HANDLERS = 4;
  private static final Duration LEASE = Duration.ofSeconds(9);

  private SlowWorkerProcess() {}

  /** Starts the process, which first prints its time. */
  static Program start(QueueAddress queue, int hoursOff) {
    return Program.java(
            SlowWorkerProcess.class,
            "-Djava.util.concurrent.ForkJoinPool.common.parallelism=" + HANDLERS)
        .arguments(TestServer.baseUri().toString(), queue.domain(), queue.queue())
        .variables(
            Map.of(
                "RESTANTE_TOKEN", TestServer.adminToken(),
                "LD_PRELOAD", "/usr/$LIB/faketime/libfaketimeMT.so.1",
                "FAKETIME", "%+dh".formatted(hoursOff),
                "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                "FAKETIME_FORCE_MONOTONIC_FIX", "0"))
        .errorsApart()
        .start();
  }

  public static void main(String[] arguments) throws IOException {
    System.out.println(Instant.now());
    try (RestanteClient client =
        RestanteClient.builder()
            .endpoint(arguments[0])
            .token(() -> System.getenv("RESTANTE_TOKEN"))
            .build()) {
      client
          .worker(new QueueAddress(arguments[1], arguments[2]))
          .concurrency(HANDLERS)
          .executor(ForkJoinPool.commonPool())
          .leaseDuration(LEASE)
          .handler(message -> Thread.sleep(LEASE.multipliedBy(10).plusSeconds(1).toMillis()))
          .start();
      System.in.readAllBytes();
    }
  }
}
