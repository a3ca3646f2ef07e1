package io.restante.test.client.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.restante.client.RestanteClient;
import io.restante.client.error.RestanteClientException;
import io.restante.client.monitor.ClientListener;
import io.restante.test.access.ApiDocument;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** If this test misses a new route, add a method to the client and call it in a scenario. */
@ExtendWith(OwnResources.class)
record EveryRouteIT(TestDomain fixture) {
  @Test
  void theClientCallsExactlyTheRoutesOfTheOpenApiDocument() {
    Set<String> called = ConcurrentHashMap.newKeySet();
    ClientListener recorder =
        new ClientListener() {
          @Override
          public void requestCompleted(
              String route, Duration duration, RestanteClientException failure) {
            called.add(route.replace(" /", " /restante/v1/").replace("/v1/../", "/"));
          }
        };

    try (RestanteClient client =
        RestanteClient.builder()
            .endpoint(TestServer.baseUri().toString())
            .token(TestServer::adminToken)
            .listener(recorder)
            .build()) {
      assertAll(
          Stream.of(
                  new QueueScenarios(client, fixture).all(),
                  new TopicScenarios(client, fixture).all(),
                  new MailboxScenarios(client, fixture).all(),
                  new StateScenarios(client, fixture).all(),
                  new OverviewScenarios(client, fixture).all(),
                  new AdminScenarios(client, fixture).all())
              .flatMap(Function.identity()));
    }

    assertThat(called).containsExactlyInAnyOrderElementsOf(documentedRoutes());
  }

  private static List<String> documentedRoutes() {
    return ApiDocument.routes().stream()
        .map(route -> route.toString().replaceAll("\\{\\w+}", "{}"))
        // This route is for Prometheus, and has no JSON.
        .filter(route -> !route.equals("GET /restante/v1/metrics"))
        .toList();
  }
}
