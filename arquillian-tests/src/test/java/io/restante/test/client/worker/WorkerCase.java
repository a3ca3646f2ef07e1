package io.restante.test.client.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.client.RestanteClient;
import io.restante.client.error.RestanteClientException;
import io.restante.client.monitor.ClientListener;
import io.restante.client.monitor.HandlerOutcome;
import io.restante.client.worker.Worker;
import io.restante.client.worker.WorkerState;
import io.restante.mailbox.MailboxAddress;
import io.restante.queue.QueueAddress;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.proxy.Fault;
import io.restante.test.proxy.FaultProxy;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;

/** A domain and a client for one test, with a record of the events of the client. */
abstract class WorkerCase {
  static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** No test lasts until such a lease is renewed or expires. */
  static final Duration LONG_LEASE = Duration.ofMinutes(5);

  final TestDomain domain = TestDomain.newDomain();
  final Events events = new Events();
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  final RestanteClient client = open(clientOf(TestServer.baseUri()).build());

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable resource : opened) {
      resource.close();
    }
  }

  final <T extends AutoCloseable> T open(T resource) {
    opened.push(resource);
    return resource;
  }

  final RestanteClient.Builder clientOf(URI endpoint) {
    String token = TestServer.adminToken();
    return RestanteClient.builder()
        .endpoint(endpoint.toString())
        .token(() -> token)
        .listener(events);
  }

  /** Returns a client whose requests have a fault if their path has this ending. */
  final RestanteClient clientWith(String pathEnding, Fault fault) throws IOException {
    FaultProxy proxy = open(FaultProxy.to(TestServer.baseUri()));
    proxy.always(
        request ->
            (request.exchange().getRequestURI().getPath().endsWith(pathEnding) ? fault : Fault.NONE)
                .apply(request));
    return open(clientOf(proxy.uri()).build());
  }

  static Fault once(Fault fault) {
    AtomicBoolean used = new AtomicBoolean();
    return request -> (used.getAndSet(true) ? Fault.NONE : fault).apply(request);
  }

  static void eventually(ThrowingRunnable assertion) {
    await()
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(20))
        .untilAsserted(assertion);
  }

  static void awaitState(RestQueue queue, String messageId, String state) {
    eventually(() -> assertThat(queue.state(messageId)).isEqualTo(state));
  }

  static void awaitStatus(Worker worker, WorkerState.Status status) {
    eventually(() -> assertThat(worker.state().status()).isEqualTo(status));
  }

  static List<String> ids(int count) {
    return IntStream.range(0, count).mapToObj(i -> "m" + i).toList();
  }

  static QueueAddress address(RestQueue queue) {
    return new QueueAddress(queue.domain(), queue.name());
  }

  static TopicAddress address(RestTopic topic) {
    return new TopicAddress(topic.domain(), topic.name());
  }

  static GroupAddress address(RestGroup group) {
    return new GroupAddress(address(group.topic()), group.name());
  }

  static MailboxAddress address(RestMailbox mailbox) {
    return new MailboxAddress(mailbox.domain(), mailbox.name());
  }

  static final class Events implements ClientListener {
    final List<String> routes = new CopyOnWriteArrayList<>();
    final List<String> failureCodes = new CopyOnWriteArrayList<>();
    final List<HandlerOutcome> outcomes = new CopyOnWriteArrayList<>();
    final AtomicInteger lostLeases = new AtomicInteger();

    /** Returns the number of successful requests whose route has this ending. */
    long requests(String ending) {
      return routes.stream().filter(route -> route.endsWith(ending)).count();
    }

    @Override
    public void requestCompleted(String route, Duration duration, RestanteClientException failure) {
      if (failure == null) {
        routes.add(route);
      } else {
        failureCodes.add(failure.codeName());
      }
    }

    @Override
    public void messageHandled(String resource, HandlerOutcome outcome, Duration duration) {
      outcomes.add(outcome);
    }

    @Override
    public void leaseLost(String resource) {
      lostLeases.incrementAndGet();
    }
  }
}
