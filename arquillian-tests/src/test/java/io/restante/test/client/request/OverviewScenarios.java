package io.restante.test.client.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.client.RestanteClient;
import io.restante.client.json.JsonObject;
import io.restante.client.request.OverviewRequests;
import io.restante.mailbox.MailboxAddress;
import io.restante.queue.QueueAddress;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** Calls each route that was made for the console, for {@link EveryRouteIT}. */
record OverviewScenarios(RestanteClient client, TestDomain fixture) {
  Stream<Executable> all() {
    return Stream.of(this::deadLetters, this::samples, this::lists, this::signIn);
  }

  private void deadLetters() {
    RestQueue rest = RestQueue.in(fixture, Map.of("maxAttempts", 1));
    QueueAddress queue = new QueueAddress(fixture.domain(), rest.name());
    rest.enqueueAll(List.of("m1", "m2"));
    rest.parkAll();
    assertThat(client.overview().get(fixture.domain()).objects("attention"))
        .extracting(entry -> entry.text("resource"))
        .contains(rest.resource());
    assertThat(client.overview().deadLetters(fixture.domain()).where("of", rest.resource()))
        .extracting(reason -> reason.number("count"))
        .containsExactly(2L);
    String job = client.queues().startRedrive(queue, JsonObject.of("max", 1)).text("jobId");
    client.queues().stopRedrive(queue, job);
    assertThat(client.queues().redrives(queue))
        .extracting(each -> each.text("state"))
        .containsExactly("DONE");
  }

  private void samples() {
    OverviewRequests overview = client.overview();
    String domain = fixture.domain();
    RestTopic topic = RestTopic.in(fixture, Map.of());
    TopicAddress address = new TopicAddress(domain, topic.name());
    Instant yesterday = TestServer.now().minus(Duration.ofDays(1));
    assertThat(
            List.of(
                overview.samples(domain, yesterday, TestServer.now()),
                overview.mailboxSamples(domain, yesterday, null),
                overview.samples(
                    new QueueAddress(domain, RestQueue.in(fixture, Map.of()).name()),
                    yesterday,
                    null),
                overview.samples(
                    new MailboxAddress(domain, fixture.mailbox().name()), yesterday, null),
                overview.samples(address, yesterday, null),
                overview.samples(
                    new GroupAddress(address, RestGroup.of(topic, Map.of()).name()),
                    yesterday,
                    null)))
        .extracting(samples -> samples.number("stepSeconds"))
        .containsOnly(900L);
  }

  private void lists() {
    RestMailbox mailbox = fixture.mailbox();
    mailbox.submit("m1").expect(201);
    assertThat(client.mailboxes().inspect(new MailboxAddress(fixture.domain(), mailbox.name())))
        .extracting(envelope -> envelope.flag("damaged"))
        .containsExactly(false);
    assertThat(client.queues().forwards(fixture.domain()).where("prefix", "none.")).isEmpty();
    assertThat(client.principals().list("administrator-")).isNotEmpty();
    assertThat(client.admin().nodes()).isNotEmpty();
  }

  private void signIn() {
    assertThat(client.overview().signInSettings().names())
        .contains("version")
        .isSubsetOf("version", "commit");
    assertThatThrownBy(() -> client.overview().signIn("code", "verifier", "http://127.0.0.1/"))
        .hasMessageContaining("restante.operator.client-id");
  }
}
