package io.restante.test.failover;

import static io.restante.test.failover.Book.decided;
import static io.restante.test.failover.Book.once;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.record.RestCollection;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Clients increment a record with {@code If-Match}. Its value must be the number of successes. */
final class CounterBook implements Book {

  private final RestCollection counters;
  private final AtomicLong successes = new AtomicLong();

  CounterBook(TestDomain domain) {
    counters = RestCollection.in(domain, Map.of());
    counters.write("count", 0).expect(201);
  }

  @Override
  public void step(RestClient node) {
    Reply read = decided(() -> counters.as(node).read("count")).expect(200);
    RestCollection conditional = counters.as(once(node)).ifRevision(RestCollection.revision(read));
    Reply written =
        decided(() -> conditional.write("count", read.json().path("value").asLong() + 1));
    if (!written.code().equals("REVISION_CONFLICT")) {
      written.expect(200);
      successes.incrementAndGet();
    }
  }

  @Override
  public void verify() {
    assertThat(counters.read("count").expect(200).json().path("value").asLong())
        .isPositive()
        .isEqualTo(successes.get());
  }
}
