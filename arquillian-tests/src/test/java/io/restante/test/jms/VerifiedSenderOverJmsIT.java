package io.restante.test.jms;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.ForwardedReports;
import io.restante.test.queue.RestQueue;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each delivery of the resource adapter sets or removes the properties of the verified sender. */
@Tag("slow")
class VerifiedSenderOverJmsIT {
  @Test
  void applicationGetsTheSenderButCannotPassItOn() {
    RestQueue first = newQueue();
    RestQueue second = newQueue();
    RestQueue last = newQueue();
    ForwardedReports reports = new ForwardedReports(first, true);
    reports.deliver();
    TestServer.management().deploy(InsideServer.archive(PassOnServlet.class));
    try {
      assertThat(passOn(first, second)).isEqualTo(reports.principalId() + " " + reports.device());
      assertThat(passOn(second, last)).isEqualTo("null null");

      second.enqueue("forged", Map.of("headers", ForwardedReports.FORGED)).expect(201);
      assertThat(passOn(second, last)).isEqualTo("null null");
    } finally {
      TestServer.management().remove("PassOnServlet.war");
    }
  }

  private static RestQueue newQueue() {
    RestQueue queue = RestQueue.named(RestClient.admin(), "main", TestDomain.unique("reports"));
    queue.put(Map.of()).expect(201);
    return queue;
  }

  private static String passOn(RestQueue from, RestQueue to) {
    return RestClient.at(TestServer.rootUri().resolve("/PassOnServlet"))
        .post("/?from=%s&to=%s".formatted(from.name(), to.name()), null)
        .expect(200)
        .text();
  }
}
