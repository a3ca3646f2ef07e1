package io.restante.access.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.access.Capability;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrantWarningsTest {

  @ParameterizedTest
  @CsvSource({
    "queue:enqueue, invoices, queues/invoices",
    "queue:enqueue, queue/invoices, queues/invoices",
    "queue:enqueue, mailboxes/bob, queues/bob",
    "queue:consume, /Queues/invoices/, queues/invoices",
    "queue:consume, invoices*, queues/invoices*",
    "topic:read, topics/prices/groups/shop, topics/prices",
    "group:consume, topics/prices, topics/prices/groups/*",
    "group:consume, prices/shop, topics/prices/groups/shop",
    "admin, mailbox/bob, mailboxes/bob",
    "admin, /, queues/NAME"
  })
  void namesWhatWasMeant(String capability, String resource, String meant) {
    assertThat(warning(capability, resource).orElseThrow()).endsWith("Did you mean " + meant + "?");
    assertThat(capability + "=" + resource).doesNotMatch(GrantWarnings.usualGrants());
  }

  @ParameterizedTest
  @CsvSource({
    "admin, *",
    "queue:enqueue, q*",
    "queue:read, queues/*",
    "group:consume, topics/*",
    "group:consume, topics/prices/*",
    "deadletter:read, topics/a/groups/b",
    "inbox:operate, inbox/a/b"
  })
  void acceptsWhatCanMatch(String capability, String resource) {
    assertThat(warning(capability, resource)).isEmpty();
  }

  private static Optional<String> warning(String capability, String resource) {
    return GrantWarnings.of(
        new Grant("main", Capability.parse("capability", capability), resource));
  }
}
