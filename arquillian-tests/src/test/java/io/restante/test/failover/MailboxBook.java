package io.restante.test.failover;

import static io.restante.test.failover.Book.decided;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.mailbox.RestMailbox;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** Senders fill a mailbox. It must have each envelope once, in the order of each sender. */
final class MailboxBook implements Book {

  private final RestMailbox mailbox;
  private final Map<RestClient, List<String>> sent = new ConcurrentHashMap<>();

  MailboxBook(TestDomain domain) {
    mailbox = domain.mailbox(Map.of("maxPendingCount", 1_000_000));
  }

  @Override
  public void step(RestClient node) {
    String id = UUID.randomUUID().toString();
    Reply reply = decided(() -> mailbox.as(node).submit(id));
    assertThat(reply.status()).as("%s", reply).isIn(200, 201);
    sent.computeIfAbsent(node, key -> new ArrayList<>()).add(id);
  }

  @Override
  public void verify() {
    List<String> stored = mailbox.pendingIds();
    assertThat(stored).hasSize(sent.values().stream().mapToInt(List::size).sum());
    for (List<String> ids : sent.values()) {
      assertThat(stored.stream().filter(Set.copyOf(ids)::contains).toList()).isEqualTo(ids);
    }
  }
}
