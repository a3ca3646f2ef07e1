package io.restante.test.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.request.Refusals;
import io.restante.test.route.ApiCalls;
import io.restante.test.route.RecordCalls;
import io.restante.test.route.Route;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The routes of a collection, for callers with the needed grant and for callers with others. */
@ExtendWith(OwnResources.class)
record RecordGrantsIT(TestDomain domain) {
  static Stream<Route> routes() {
    return ApiCalls.routes().stream().filter(route -> route.template().contains("{collection}"));
  }

  @ParameterizedTest
  @MethodSource("routes")
  void routeNeedsItsCapabilityOnTheCollection(Route route) {
    RestCollection stock = RecordCalls.collectionFor(route, domain);
    String needed = ApiCalls.capability(route);
    TestDomain.Grant[] others =
        Stream.of("record:read", "record:write", "record:manage")
            .filter(capability -> !capability.equals(needed))
            .map(capability -> domain.grant(capability, "collections/*"))
            .toArray(TestDomain.Grant[]::new);
    List<String> before = stock.rows().all();

    Refusals.require(send(route, stock.name(), others), 403, "FORBIDDEN");
    Reply foreign = send(route, stock.name(), domain.grant(needed, "collections/other"));
    Reply unknown = send(route, "unknown", domain.grant(needed, "collections/other"));
    Refusals.require(foreign, 404, "NOT_FOUND");
    assertThat(Refusals.withoutRequestId(foreign)).isEqualTo(Refusals.withoutRequestId(unknown));
    assertThat(stock.rows().all()).isEqualTo(before);

    Reply granted = send(route, stock.name(), domain.grant(needed, "collections/" + stock.name()));
    assertThat(granted.status()).as(granted.toString()).isBetween(200, 204);
  }

  private Reply send(Route route, String collection, TestDomain.Grant... grants) {
    return ApiCalls.send(
        domain.principal(grants).client(),
        route,
        Map.of("domain", domain.domain(), "collection", collection));
  }
}
