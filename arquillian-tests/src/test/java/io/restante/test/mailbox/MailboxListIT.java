package io.restante.test.mailbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.ListContract;
import io.restante.test.contract.OwnResources;
import io.restante.test.encryption.StoredBodies;
import io.restante.test.fixture.TestDomain;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The list of mailboxes passes the contract for lists of resources. */
@ExtendWith(OwnResources.class)
record MailboxListIT(TestDomain domain) implements ListContract {

  @Override
  public String kind() {
    return "mailbox";
  }

  @Override
  public String collection() {
    return "mailboxes";
  }

  @Override
  public String reader() {
    return "mailbox:manage";
  }

  @Override
  public String sender() {
    return "mailbox:submit";
  }

  @Override
  public List<String> numbers() {
    return List.of("pendingCount", "fullPercent", "quarantinedCount");
  }

  @Override
  public boolean create(String name, int index) {
    RestMailbox mailbox = domain.mailboxNamed(name);
    mailbox.put(Map.of("maxPendingCount", 3 + index)).expect(201);
    mailbox.submitAll(IntStream.range(0, index % 4).mapToObj(i -> "m" + i).toList());
    if (index % 4 == 3) {
      StoredBodies.of(mailbox).flip(1, 20);
      mailbox.quarantine(1).expect(200);
    }
    return false;
  }

  @Override
  public String inconsistent() {
    return "UPDATE mailbox SET inconsistent_since = UTC_TIMESTAMP(3) WHERE id = %d";
  }

  @Test
  void fullPercentShowsTheQuotaThatIsUsedMore() {
    RestMailbox mailbox = domain.mailbox(Map.of("maxPendingCount", 3, "maxPendingBytes", 1_024));
    assertThat(item(mailbox).path("fullPercent").asInt(-1)).isZero();

    mailbox.submit("small", new byte[1]).expect(201);
    assertThat(item(mailbox).path("fullPercent").asInt()).isEqualTo(33);

    mailbox.submit("large", new byte[1_022]).expect(201);
    assertThat(item(mailbox).path("fullPercent").asInt()).as("one byte is free").isEqualTo(99);

    mailbox.put(Map.of("maxPendingCount", 1)).expect(200);
    assertThat(item(mailbox).path("fullPercent").asInt()).isEqualTo(200);
  }

  @Test
  void webhookIsOkUntilACallFails() {
    RestMailbox mailbox = domain.mailbox();
    assertThat(item(mailbox).has("webhook")).isFalse();

    domain
        .admin()
        .put(mailbox.path() + "/webhook", Map.of("url", "http://127.0.0.1:9/"))
        .expect(201);
    assertThat(item(mailbox).path("webhook").asText()).isEqualTo("OK");

    mailbox.submit("m").expect(201);
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> item(mailbox).path("webhook").asText().equals("FAILING"));
  }

  private JsonNode item(RestMailbox mailbox) {
    String query = "/domains/" + domain.domain() + "/mailboxes?prefix=" + mailbox.name();
    return domain.admin().get(query).expect(200).json().path("mailboxes").path(0);
  }
}
