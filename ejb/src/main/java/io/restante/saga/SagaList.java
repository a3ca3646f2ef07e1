package io.restante.saga;

import io.restante.access.Capability;
import io.restante.database.Row;
import io.restante.resource.ListedKind;
import java.sql.SQLException;
import java.util.List;

/**
 * The list of sagas.
 *
 * @param state null for all states
 */
public record SagaList(SagaState state) implements ListedKind<SagaStatus> {
  @Override
  public String collection() {
    return "sagas";
  }

  @Override
  public List<Capability> readers() {
    return List.of(Capability.SAGA_MANAGE);
  }

  @Override
  public String tables() {
    return "saga r FORCE INDEX (%s)".formatted(state == null ? "saga_name" : "saga_by_state");
  }

  @Override
  public String columns() {
    return SagaRow.COLUMNS;
  }

  @Override
  public String filter() {
    return state == null ? "TRUE" : "r.state = '" + state + "'";
  }

  @Override
  public SagaStatus read(String domain, String name, Row row) throws SQLException {
    return SagaRow.read(row).status();
  }
}
