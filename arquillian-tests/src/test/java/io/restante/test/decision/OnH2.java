package io.restante.test.decision;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.RestResource;
import io.restante.test.fixture.TestDomain;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;

/** Tests with the ledger on the shared server. Its datasource {@code Shop} is on WildFly's H2. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class OnH2 {
  static final String ENTRY = "CREATE TABLE entry (text VARCHAR(200))";

  Host host;
  protected Ledger ledger;
  protected TestDomain domain;
  private String user;

  @BeforeAll
  protected void deploy() {
    host = Host.shared();
    ledger = new Ledger(host, Map.of());
    withTable("Shop");
    domain = TestDomain.newDomain();
    user = host.admin().get("/whoami").expect(200).json().required("name").asText();
  }

  @AfterAll
  protected void undeploy() {
    ledger.waiting().forEach(ledger::open);
    host.close();
  }

  /** Adds a datasource with a new database. Returns its URL. */
  String withoutTable(String datasource) {
    String url = "jdbc:h2:mem:" + TestDomain.unique("shop");
    host.datasource(datasource, url, "sa", "sa");
    ledger.commit("sql %s %s\nsql %1$s SET DB_CLOSE_DELAY -1".formatted(datasource, ENTRY));
    return url;
  }

  String withTable(String datasource) {
    String url = withoutTable(datasource);
    ledger.commit("sql " + datasource + " " + Ledger.table("h2"));
    return url;
  }

  /**
   * Returns steps of the administrator after a row. Each resource among the values becomes its
   * address.
   */
  @SuppressWarnings("AnnotateFormatMethod")
  protected String steps(String pattern, Object... values) {
    return "as "
        + user
        + ";row Shop x;"
        + pattern.formatted(
            Stream.of(values)
                .map(value -> value instanceof RestResource<?> resource ? resource.path() : value)
                .toArray());
  }

  List<JsonNode> inconsistent() {
    return host.inconsistent(domain.domain());
  }
}
