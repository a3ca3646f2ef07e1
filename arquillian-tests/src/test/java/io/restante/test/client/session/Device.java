package io.restante.test.client.session;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.RestanteClient;
import io.restante.client.error.RestanteClientException;
import io.restante.client.session.PendingPage;
import io.restante.client.session.SecureMessage;
import io.restante.client.session.SecureMessageClient;
import io.restante.client.session.SessionListener;
import io.restante.client.session.key.StorageKeys;
import io.restante.mailbox.EnvelopeIdentity;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.mailbox.RestMailbox;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** A principal with its mailbox and its client, which records its events. */
final class Device implements AutoCloseable, SessionListener {
  final List<String> events = new CopyOnWriteArrayList<>();
  final TestPrincipal principal;
  final RestMailbox mailbox;
  final SecureMessageClient.Builder builder;
  SecureMessageClient chat;

  private final RestanteClient client;

  Device(TestDomain domain, URI endpoint) {
    principal =
        domain.principal(
            domain.grant("mailbox:submit", "mailboxes/*"),
            domain.grant("mailbox:receive", "mailboxes/*"));
    mailbox = domain.mailboxNamed(principal.id());
    mailbox.put(Map.of("acknowledgements", "FINALIZED", "maxPendingCount", 10_000)).expect(201);
    client =
        RestanteClient.builder()
            .endpoint(endpoint.toString())
            .token(principal::token)
            .timeout(Duration.ofMinutes(5))
            .build();
    builder =
        SecureMessageClient.builder(client)
            .domain(domain.domain())
            .protocol(new OneTimeKeyProtocol())
            .inMemory()
            .listener(this);
  }

  static ConditionFactory await() {
    return Awaitility.await()
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofMillis(10))
        .dontCatchUncaughtExceptions();
  }

  static String text(SecureMessage message) {
    return new String(message.plaintext(), UTF_8);
  }

  String id() {
    return principal.id();
  }

  Device storedIn(Path directory) {
    builder.store(directory.resolve(id() + ".db"), StorageKeys.inMemory());
    return this;
  }

  Device start() {
    chat = builder.start();
    return this;
  }

  void restart() {
    chat.close();
    start();
  }

  UUID send(Device peer, String text) {
    return chat.send(peer.id(), text.getBytes(UTF_8));
  }

  List<String> pending() {
    List<String> texts = new ArrayList<>();
    Long after = null;
    do {
      PendingPage<SecureMessage> page = chat.pendingReceived(after, 100, null);
      page.messages().forEach(message -> texts.add(text(message)));
      after = page.nextAfterSequence();
    } while (after != null);
    return texts;
  }

  void awaitPending(String... texts) {
    await().untilAsserted(() -> assertThat(pending()).containsExactly(texts));
  }

  void awaitEvents(String event, int count) {
    await().alias(event).until(() -> Collections.frequency(events, event) >= count);
  }

  void awaitAllAcknowledged() {
    await().until(() -> chat.pendingSent(null, 1, null).messages().isEmpty());
  }

  @Override
  public void submitted(String peer, UUID id) {
    events.add("submitted");
  }

  @Override
  public void collided(String sender) {
    events.add("collided");
  }

  @Override
  public void rejected(EnvelopeIdentity envelope, Exception failure) {
    events.add("rejected");
  }

  @Override
  public void sendFailed(String peer, Throwable failure) {
    events.add(
        failure instanceof RestanteClientException request ? request.codeName() : "sendFailed");
  }

  @Override
  public void handlerFailed(String sender, Throwable failure) {
    events.add("handlerFailed");
  }

  @Override
  public void close() {
    client.close();
  }
}
