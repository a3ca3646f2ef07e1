package io.restante.test.client.outbox;

import static io.restante.client.outbox.OutboxState.REJECTED;
import static io.restante.client.outbox.OutboxState.SENT;
import static io.restante.test.client.outbox.Outboxes.awaitTransfers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.restante.client.database.Database;
import io.restante.client.database.Migrations;
import io.restante.client.outbox.Outbox;
import io.restante.client.outbox.OutboxItem;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PendingEnvelope;
import io.restante.queue.Delivery;
import io.restante.queue.QueueAddress;
import io.restante.queue.ReceiveRequest;
import io.restante.test.compatibility.Baseline;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Program;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import io.restante.topic.EventDetails;
import io.restante.topic.PublishedEvent;
import io.restante.topic.TopicAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The tables of an outbox, between clients of different releases.
 *
 * <p>A fixture is a dump after {@link ReleasedProgram#writeFixture}, with {@code fixture-domain} as
 * the name of its domain. To write the fixtures of a release, add its name, and run the subclasses
 * with {@code -Drestante.fixtures.write}. This never changes an existing fixture.
 */
abstract class UpgradeContract extends OutboxCase {
  private static final String FIXTURE_DOMAIN = "fixture-domain";

  /** The schema of a later client. Its first scripts have always run, so they need no files. */
  private static final Migrations LATER =
      new Migrations(
          UpgradeContract.class,
          List.of(
              "V1__create_outbox.sql",
              "V2__add_identity.sql",
              "V3__add_stored_time.sql",
              "V4__add_note.sql"));

  @TempDir private Path dumps;

  /** Returns the name of the database product in the names of fixtures. */
  abstract String product();

  /** Writes the database to a file, with the tool of its product. */
  abstract void dumpTo(Path file) throws Exception;

  abstract void restoreFrom(Path file) throws Exception;

  @ParameterizedTest
  @ValueSource(strings = {"4842a87", "ce44af13"})
  void deliversAllThatAReleasedClientHasStored(String release) throws Exception {
    restore(new Release(release));
    createTargets(domain);
    RestQueue plain = RestQueue.named(domain, "plain");
    plain.put(Map.of()).expect(201);

    Outbox outbox = outbox().onceRetention(Duration.ofDays(36_500)).start();
    awaitTransfers(outbox);
    assertMessagesArrived();
    assertEventArrived();
    assertEnvelopeArrived();
    if (release.equals("ce44af13")) {
      assertEnvelopeIsReplacedAndReported();
    }
    assertThat(once(outbox, "ship", "order-17")).isFalse();

    List<OutboxItem> rejected = outbox.list(REJECTED, 0, 10);
    List<OutboxItem> sent = outbox.list(SENT, 0, 10);
    assertThat(rejected)
        .extracting(OutboxItem::itemId, OutboxItem::code)
        .containsExactly(tuple("rejected", "NOT_FOUND"));
    assertThat(sent).extracting(OutboxItem::itemId).containsExactly("sent");
    outbox.send(message(plain, "new", 1));
    outbox.retry(rejected.get(0).id());
    outbox.retry(sent.get(0).id());
    awaitTransfers(outbox);
    assertThat(plain.drain()).containsExactlyInAnyOrder("rejected", "new");
    assertThat(domain.mailboxNamed("bob").pendingIds()).containsExactly("sent");
  }

  @Test
  void clientStartsAfterALaterScriptThatOnlyAdds() throws Exception {
    RestQueue plain = RestQueue.named(domain, "plain");
    plain.put(Map.of()).expect(201);
    outbox().start().close();
    try (Database later = database.open()) {
      assertThatThrownBy(() -> LATER.check(later)).hasMessageEndingWith("Run its migrations.");
      LATER.migrate(later);
      LATER.migrate(later);
      LATER.check(later);
    }
    assertThat(database.column("SELECT id FROM restante_note")).containsExactly("1");

    Outbox outbox = outbox().start();
    outbox.send(message(plain, "present", 1));
    awaitTransfers(outbox);
    assertThat(plain.drain()).containsExactly("present");

    database.execute("INSERT INTO restante_schema VALUES (5)");
    try (Database later = database.open()) {
      assertThatThrownBy(() -> LATER.check(later)).hasMessageEndingWith("Upgrade the client.");
    }
  }

  @Test
  @Tag("slow")
  void clientOfTheLastReleaseSendsWithTheTablesOfThisClient() throws Exception {
    RestQueue plain = RestQueue.named(domain, "plain");
    plain.put(Map.of()).expect(201);
    outbox().start().close();

    new Release(Baseline.PREVIOUS.commit()).run("send", database, domain);

    assertThat(plain.drain()).containsExactly("released");
  }

  private void assertMessagesArrived() {
    RestQueue ordered = RestQueue.named(domain, "ordered");
    assertThat(ordered.inspect("first").text("expiresAt")).startsWith("2999-01-01T00:00:00");
    assertThat(ordered.state("second")).isEqualTo("READY");
    QueueAddress address = new QueueAddress(domain.domain(), "ordered");
    assertThat(client.queues().receive(address, ReceiveRequest.of(10), Duration.ZERO))
        .extracting(
            Delivery::messageId, Delivery::payload, Delivery::headers, Delivery::orderingKey)
        .containsExactly(tuple("first", ReleasedProgram.PAYLOAD, Map.of("region", "eu"), "k"));
  }

  private void assertEventArrived() {
    PublishedEvent event =
        client.topics().findEvent(new TopicAddress(domain.domain(), "events"), 1).orElseThrow();
    assertThat(List.of(event.eventId(), event.type(), event.key(), event.payload()))
        .containsExactly("event", "placed", "k", ReleasedProgram.PAYLOAD);
    assertThat(event.headers()).isEqualTo(Map.of("region", "eu"));
    assertThat(event.details())
        .isEqualTo(
            new EventDetails(2, Instant.parse("2020-01-01T00:00:00Z"), "correlation", "cause"));
  }

  private void assertEnvelopeArrived() {
    assertThat(client.mailboxes().drain(new MailboxAddress(domain.domain(), "bob"), 10))
        .extracting(
            PendingEnvelope::messageId,
            PendingEnvelope::body,
            PendingEnvelope::contentType,
            envelope -> Duration.between(envelope.acceptedAt(), envelope.expiresAt()))
        .containsExactly(tuple("pending", new byte[] {0, -1}, "image/png", Duration.ofHours(1)));
  }

  private void assertEnvelopeIsReplacedAndReported() {
    RestMailbox carol = domain.mailboxNamed("carol");
    carol.submit("next", new byte[] {3}, Map.of("replaceKey", "key")).expect(201);
    assertThat(carol.status("job").text("outcome")).isEqualTo("REPLACED");
    RestQueue reports = RestQueue.named(domain, "reports");
    Program.patiently().until(() -> reports.counter("storedMessages") == 1);
  }

  final void restore(Release release) throws Exception {
    Path fixture = release.file("client/outbox-" + product() + ".sql");
    Path dump = dumps.resolve("dump.sql");
    if (Boolean.getBoolean("restante.fixtures.write") && Files.notExists(fixture)) {
      TestDomain writer = TestDomain.newDomain();
      createTargets(writer);
      release.run("writeFixture", database, writer);
      dumpTo(dump);
      Files.createDirectories(fixture.getParent());
      Files.writeString(fixture, Files.readString(dump).replace(writer.domain(), FIXTURE_DOMAIN));
      database = emptyDatabase();
    }
    Files.writeString(dump, Files.readString(fixture).replace(FIXTURE_DOMAIN, domain.domain()));
    restoreFrom(dump);
  }

  static void createTargets(TestDomain domain) {
    RestQueue.named(domain, "ordered").put(Map.of("ordering", "STRICT_PER_KEY")).expect(201);
    RestTopic.named(domain, "events").put(Map.of()).expect(201);
    domain.mailboxNamed("bob").put(Map.of("acknowledgements", "FINALIZED")).expect(201);
    domain.mailboxNamed("carol").put(Map.of("acknowledgements", "OUTCOME")).expect(201);
    RestQueue.named(domain, "reports").put(Map.of()).expect(201);
    domain.mailboxNamed("own").put(Map.of()).expect(201);
  }

  /** Runs a tool that prints a dump. */
  static void print(Path file, String... command) throws Exception {
    Program.of(command).output(file).errorsApart().run();
  }
}
