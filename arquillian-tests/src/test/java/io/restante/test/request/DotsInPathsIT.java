package io.restante.test.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.RestClient;
import io.restante.test.record.RestCollection;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys that browsers and proxies would resolve in a path. */
@ExtendWith(OwnResources.class)
record DotsInPathsIT(TestDomain domain) {

  @ParameterizedTest
  @CsvSource({"%20.., ..", "%2E%2E, ..", ".., ..", "%20., ."})
  void requestReachesOnlyTheRecord(String segment, String key) {
    RestCollection collection = RestCollection.in(domain, Map.of());
    String path = collection.path() + "/records/" + segment;
    RestClient admin = domain.admin();

    admin.put(path, Map.of("value", 1)).expect(201);
    assertThat(RestCollection.keysOf(collection.list(""))).containsExactly(key);
    admin.delete(path).expect(204);
    admin.delete(path);

    assertThat(admin.get(collection.path() + "/").expect(200).text("recordCount")).isEqualTo("0");
  }
}
