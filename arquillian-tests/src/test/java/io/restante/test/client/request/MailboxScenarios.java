package io.restante.test.client.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.RestanteClient;
import io.restante.client.json.JsonObject;
import io.restante.client.request.EnvelopeRequests;
import io.restante.client.request.MailboxRequests;
import io.restante.client.request.Webhook;
import io.restante.mailbox.AcknowledgeResult;
import io.restante.mailbox.Acknowledgements;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.EnvelopeIdentity;
import io.restante.mailbox.EnvelopeOutcome;
import io.restante.mailbox.EnvelopeState;
import io.restante.mailbox.EnvelopeStatus;
import io.restante.mailbox.ListedEnvelope;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.MailboxSettings;
import io.restante.mailbox.MailboxState;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.PullQuery;
import io.restante.mailbox.Retention;
import io.restante.mailbox.Submission;
import io.restante.queue.QueueAddress;
import io.restante.test.encryption.StoredBodies;
import io.restante.test.fixture.TestDomain;
import io.restante.test.mailbox.RestMailbox;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** Calls each route of mailboxes, for {@link EveryRouteIT}. */
record MailboxScenarios(RestanteClient client, TestDomain fixture) {
  Stream<Executable> all() {
    return Stream.of(
        this::manage,
        this::submitAndFinalize,
        this::lookUp,
        this::quarantine,
        this::clear,
        this::forward);
  }

  private void manage() {
    MailboxRequests mailboxes = client.mailboxes();
    MailboxAddress mailbox = new MailboxAddress(fixture.domain(), "managed");
    MailboxSettings settings =
        new MailboxSettings(
            Retention.TIMED,
            7_200L,
            10,
            20_000,
            3_000,
            Acknowledgements.FINALIZED,
            true,
            null,
            null);
    MailboxState state = mailboxes.put(mailbox, settings);
    assertThat(state.settings()).isEqualTo(settings);
    assertThat(mailboxes.list(fixture.domain()).where("prefix", "managed")).containsExactly(state);
    assertThat(mailboxes.putWebhook(mailbox, "http://127.0.0.1:9/").text("secret")).isNotEmpty();
    assertThat(mailboxes.findWebhook(mailbox)).isPresent();
    mailboxes.deleteWebhook(mailbox);
    mailboxes.putDomainWebhook(fixture.domain(), "http://127.0.0.1:9/", Duration.ofSeconds(5));
    assertThat(mailboxes.findDomainWebhook(fixture.domain()).orElseThrow().number("delaySeconds"))
        .isEqualTo(5);
    Webhook silent = Webhook.of("http://127.0.0.1:9/").withoutWakeWhenNearlyFull();
    assertThat(mailboxes.putDomainWebhook(fixture.domain(), silent).flag("wakeWhenNearlyFull"))
        .isFalse();
    Webhook waking = Webhook.of("http://127.0.0.1:9/").withWakeWhenNearlyFull();
    assertThat(mailboxes.putDomainWebhook(fixture.domain(), waking).flag("wakeWhenNearlyFull"))
        .isTrue();
    mailboxes.deleteDomainWebhook(fixture.domain());
    mailboxes.delete(mailbox, false);
    assertThat(mailboxes.find(mailbox)).isEmpty();
  }

  private void forward() {
    MailboxRequests mailboxes = client.mailboxes();
    MailboxAddress mailbox = new MailboxAddress(fixture.domain(), "forwarded");
    RestMailbox.named(fixture, "forwarded").put(Map.of("retention", "UNTIL_FINALIZED")).expect(201);
    client.queues().put(new QueueAddress(fixture.domain(), "from-mailbox"));
    mailboxes.putForward(mailbox, JsonObject.of("queue", "from-mailbox"));
    assertThat(mailboxes.findForward(mailbox).orElseThrow().text("queue"))
        .isEqualTo("from-mailbox");
    assertThat(mailboxes.forwards(fixture.domain()))
        .extracting(forward -> forward.text("mailbox"))
        .containsExactly("forwarded");
    mailboxes.deleteForward(mailbox);
    assertThat(mailboxes.findForward(mailbox)).isEmpty();
  }

  private void submitAndFinalize() {
    MailboxRequests mailboxes = client.mailboxes();
    MailboxAddress mailbox = mailboxes.put(new MailboxAddress(fixture.domain(), "used")).address();
    byte[] body = {0, -1};
    mailboxes.submit(Submission.of(mailbox, "m1", body));
    mailboxes.submit(
        List.of(Submission.of(mailbox, "m2", body), Submission.of(mailbox, "m3", body)));
    AtomicBoolean notified = new AtomicBoolean();
    mailboxes.watch(mailbox, () -> notified.getAndSet(true));
    assertThat(notified).isTrue();
    PendingEnvelope first =
        mailboxes.pull(new PullQuery(mailbox, 0, 1, null), Duration.ZERO).envelopes().get(0);
    assertThat(first.body()).isEqualTo(body);
    assertThat(mailboxes.count(mailbox, first.sender())).isEqualTo(3);
    assertThat(mailboxes.acknowledge(mailbox, List.of(new EnvelopeIdentity(first.sender(), "m1"))))
        .containsExactly(AcknowledgeResult.COMMITTED);
    assertThat(mailboxes.acknowledgeSilently(mailbox, List.of(first.identity())))
        .containsExactly(AcknowledgeResult.ALREADY_COMMITTED);
    mailboxes.discard(mailbox, new EnvelopeIdentity(first.sender(), "m2"), DiscardReason.OTHER);
    assertThat(mailboxes.drain(mailbox, 10))
        .extracting(PendingEnvelope::messageId)
        .containsExactly("m3");
  }

  private void clear() {
    MailboxRequests mailboxes = client.mailboxes();
    MailboxAddress mailbox = new MailboxAddress(fixture.domain(), "cleared");
    MailboxSettings settings = MailboxSettings.defaults().withSharePerSender(5, 5_000);
    assertThat(mailboxes.put(mailbox, settings).settings()).isEqualTo(settings);
    mailboxes.submit(Submission.of(mailbox, "m1", new byte[3]));

    JsonObject largest = mailboxes.senders(mailbox).iterator().next();
    JsonObject selection =
        JsonObject.of("sender", largest.text("sender"))
            .with("throughSequence", largest.number("lastSequence"));

    assertThat(mailboxes.discardOfSender(mailbox, selection).number("discarded")).isOne();
    assertThat(mailboxes.drain(mailbox, 1)).isEmpty();
    Instant seenAt = mailboxes.find(mailbox).orElseThrow().receiverSeenAt();
    assertThat(mailboxes.listStale(mailbox.domain(), seenAt.plusSeconds(1)))
        .anyMatch(stale -> stale.address().equals(mailbox));
  }

  private void lookUp() {
    MailboxAddress mailbox = new MailboxAddress(fixture.domain(), "followed");
    client.mailboxes().put(mailbox, JsonObject.of("acknowledgements", "OUTCOME"));
    client.mailboxes().submit(Submission.of(mailbox, "job+1&2", new byte[1]));
    EnvelopeRequests envelopes = client.envelopes();
    EnvelopeStatus pending = envelopes.status(mailbox, "job+1&2").orElseThrow();
    assertThat(pending.state()).isEqualTo(EnvelopeState.PENDING);
    assertThat(
            envelopes
                .listPending(fixture.domain(), pending.acceptedAt().plusMillis(1))
                .where("prefix", "followed"))
        .containsExactly(
            new ListedEnvelope(
                "followed",
                pending.sender(),
                "job+1&2",
                1,
                pending.acceptedAt(),
                pending.expiresAt(),
                null));

    client
        .mailboxes()
        .discard(mailbox, new EnvelopeIdentity(pending.sender(), "job+1&2"), DiscardReason.OTHER);

    EnvelopeStatus discarded = envelopes.status(mailbox, "job+1&2", pending.sender()).orElseThrow();
    assertThat(discarded.outcome()).isEqualTo(EnvelopeOutcome.DISCARDED);
    assertThat(discarded.reason()).isEqualTo(DiscardReason.OTHER);
    assertThat(envelopes.status(mailbox, "never-sent")).isEmpty();
  }

  private void quarantine() {
    MailboxRequests mailboxes = client.mailboxes();
    RestMailbox damaged = fixture.mailbox();
    MailboxAddress mailbox = new MailboxAddress(fixture.domain(), damaged.name());
    for (int sequence = 1; sequence <= 2; sequence++) {
      damaged.submit("m" + sequence).expect(201);
      StoredBodies.of(damaged).flip(sequence, 20);
      mailboxes.quarantine(mailbox, sequence);
    }
    assertThat(mailboxes.quarantined(mailbox)).hasSize(2);
    StoredBodies.of(damaged).flipQuarantined(1, 20);
    mailboxes.releaseQuarantined(mailbox, 1);
    mailboxes.deleteQuarantined(mailbox, 2);
    assertThat(damaged.pendingIds()).containsExactly("m1");
  }
}
