package io.restante.test.idempotency;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.access.ApiDocument;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.route.ApiCalls;
import io.restante.test.route.QueueCalls;
import io.restante.test.route.Route;
import io.restante.test.route.WriteParameters;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every write route of the OpenAPI document stores its answer for retries. */
class EveryWriteIT {

  private static TestDomain fixture;

  @BeforeAll
  static void makeDomain() {
    fixture = TestDomain.newDomain();
  }

  static Stream<Route> writes() {
    return ApiDocument.routes().stream().filter(Route::isWrite);
  }

  /** Returns all write routes but receive, which has a requestId instead of a key. */
  static Stream<Route> keyedWrites() {
    return writes().filter(route -> !route.template().endsWith("/receive"));
  }

  @AfterAll
  static void deleteForwards() {
    QueueCalls.deleteForwards();
  }

  @ParameterizedTest
  @MethodSource("keyedWrites")
  @Tag("slow")
  void repeatedWriteReturnsTheFirstAnswer(Route route) {
    RestClient caller = fixture.admin().withKey(TestDomain.unique("key"));
    Map<String, String> parameters = WriteParameters.needed(route, fixture, fixture.admin());

    Reply first = ApiCalls.send(caller, route, parameters);
    Reply second = ApiCalls.send(caller, route, parameters);

    assertThat(first.status()).as(first.toString()).isBetween(200, 204);
    Replays.requireFirst(first);
    Replays.requireReplay(second, first);
  }

  @ParameterizedTest
  @MethodSource("keyedWrites")
  @Tag("slow")
  void storedAnswerIsNotReturnedAfterTheGrantsWereRemoved(Route route) {
    TestPrincipal caller = fixture.principal(new TestDomain.Grant("*", "admin", "*"));
    RestClient keyed = caller.client().withKey("key");
    Map<String, String> parameters = WriteParameters.needed(route, fixture, caller.client());
    Reply first = ApiCalls.send(keyed, route, parameters);
    assertThat(first.status()).as(first.toString()).isBetween(200, 204);

    fixture.replaceGrants(caller);

    Reply withKey = ApiCalls.send(keyed, route, parameters);
    Reply withoutKey = ApiCalls.send(caller.client(), route, parameters);
    Replays.requireFirst(withKey);
    assertThat(withKey.status()).as(withKey.toString()).isEqualTo(withoutKey.status());
    // The code of the request, or that of the only item of a batch.
    assertThat(withKey.json().findValuesAsText("code"))
        .as(withKey.toString())
        .isEqualTo(withoutKey.json().findValuesAsText("code"))
        .containsAnyOf("FORBIDDEN", "NOT_FOUND");
  }

  @ParameterizedTest
  @MethodSource("writes")
  void writeSucceedsWithoutAKey(Route route) {
    Reply reply =
        ApiCalls.send(
            fixture.admin(), route, WriteParameters.needed(route, fixture, fixture.admin()));

    assertThat(reply.status()).as(reply.toString()).isBetween(200, 204);
    Replays.requireFirst(reply);
  }
}
