package io.restante.test.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.CountersContract;
import io.restante.test.contract.EncryptionContract;
import io.restante.test.contract.OwnResources;
import io.restante.test.contract.PrunedResource;
import io.restante.test.contract.PruningContract;
import io.restante.test.contract.ResourceUnderTest;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.request.Rows;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtendWith;

/** Mailboxes pass the contracts for resources that store messages. */
@ExtendWith(OwnResources.class)
record MailboxContractsIT(TestDomain domain, TestPrincipal sender)
    implements CountersContract, EncryptionContract, PruningContract {

  @Override
  public ResourceUnderTest newResource() {
    return new MailboxResource(
        domain.mailbox(Map.of("maxPendingCount", 50, "maxPendingBytesPerSender", 1_000_000)),
        sender);
  }

  @Override
  public PrunedResource newLastingResource() {
    return new MailboxResource(domain.mailbox(Map.of("retention", "UNTIL_FINALIZED")), sender);
  }

  private record MailboxResource(RestMailbox mailbox, TestPrincipal sender)
      implements PrunedResource {

    @Override
    public String kind() {
      return "mailbox";
    }

    @Override
    public String domain() {
      return mailbox.domain();
    }

    @Override
    public String name() {
      return mailbox.name();
    }

    @Override
    public Reply send(String messageId, String text) {
      return mailbox.as(sender).submit(messageId, text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String read(String messageId) {
      long sequence =
          Rows.count(
              "SELECT e.sequence FROM envelope e JOIN mailbox m ON m.id = e.mailbox_id"
                  + " WHERE m.name = ? AND e.message_id = ?",
              name(),
              messageId);
      Reply page = mailbox.pull("limit=1&after=" + (sequence - 1));
      String body = page.json().path("envelopes").path(0).path("body").asText();
      return page.status() == 200
          ? new String(Base64.getDecoder().decode(body), StandardCharsets.UTF_8)
          : page.code();
    }

    @Override
    public void acknowledge(String messageId) {
      assertThat(mailbox.acknowledge(sender.id(), messageId)).containsExactly("COMMITTED");
    }

    @Override
    public List<Supplier<Reply>> writes() {
      mailbox.as(sender).submitAll(List.of("m1", "m2", "m3", "m4"));
      acknowledge("m4");
      return List.of(
          () -> mailbox.as(sender).submit("m5"),
          () -> mailbox.acknowledge(List.of(RestMailbox.identity(sender.id(), "m1"))),
          () -> mailbox.discard(sender.id(), "m2", "OTHER"),
          () -> mailbox.drain(10),
          () -> mailbox.put(Map.of("maxPendingCount", 5)));
    }

    @Override
    public Reply writeAtRandom(Random random, String messageId, List<String> names) {
      byte[] body = new byte[random.nextInt(200)];
      Map<String, Integer> ttl = random.nextBoolean() ? Map.of("ttlSeconds", 60) : Map.of();
      return switch (random.nextInt(8)) {
        case 0, 1, 2 -> mailbox.as(sender).submit(messageId, body, ttl);
        case 3 -> submitToAll(names, RestMailbox.envelope(messageId, body, ttl));
        case 4 -> mailbox.as(sender).submit("again", new byte[7]);
        case 5, 6 -> finalizeSome(random.nextBoolean());
        default -> mailbox.drain(1 + random.nextInt(5));
      };
    }

    private Reply submitToAll(List<String> names, Map<String, Object> envelope) {
      List<Map<String, Object>> items = new ArrayList<>();
      for (String name : names) {
        envelope.put("mailbox", name);
        items.add(Map.copyOf(envelope));
      }
      return sender.client().post("/domains/" + domain() + "/envelopes", Map.of("items", items));
    }

    private Reply finalizeSome(boolean commit) {
      Reply page = mailbox.pull("limit=5").expect(200);
      List<Map<String, String>> identities = new ArrayList<>();
      for (JsonNode envelope : page.json().path("envelopes")) {
        identities.add(RestMailbox.identity(sender.id(), envelope.path("messageId").asText()));
      }
      if (identities.isEmpty()) {
        return page;
      }
      return commit
          ? mailbox.acknowledge(identities)
          : mailbox.discard(sender.id(), identities.get(0).get("messageId"), "OTHER");
    }

    @Override
    public void requireRightCounters() {
      assertThat(MailboxRows.of(mailbox).requireTrueCounters().envelopes())
          .isEqualTo(mailbox.count());
    }

    @Override
    public List<String> contradictions() {
      return List.of(
          "UPDATE mailbox SET pending_count = pending_count + 1 WHERE id = %d",
          "UPDATE mailbox SET pending_bytes = pending_bytes - 1 WHERE id = %d",
          "UPDATE mailbox SET next_sequence = 4 WHERE id = %d",
          "UPDATE mailbox_sender SET pending_bytes = pending_bytes + 1 WHERE mailbox_id = %d",
          "DELETE FROM mailbox_sender WHERE mailbox_id = %d",
          "UPDATE mailbox SET first_sequence = next_sequence WHERE id = %d");
    }

    @Override
    public String bodies() {
      return "envelope";
    }

    @Override
    public String pruner() {
      return "delete old tombstones";
    }
  }
}
