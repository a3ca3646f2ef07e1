package io.restante.scheduling.saga;

import io.restante.access.Capability;
import io.restante.engine.resource.ListedKind;
import io.restante.platform.database.ResultRow;
import io.restante.saga.SagaState;
import io.restante.saga.SagaStatus;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/**
 * Supplies the SQL that lists sagas.
 *
 * @param state null for all states
 * @param overdueAt only sagas whose deadline has passed at this time of the server; or null
 */
public record SagaList(SagaState state, Instant overdueAt) implements ListedKind<SagaStatus> {
  private static final DateTimeFormatter SQL_TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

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
    return "saga r FORCE INDEX (%s)"
        .formatted(state == null && overdueAt == null ? "saga_name" : "saga_by_state");
  }

  @Override
  public String columns() {
    return SagaRow.COLUMNS;
  }

  @Override
  public String filter() {
    String ofState = state == null ? "TRUE" : "r.state = '" + state + "'";
    return overdueAt == null
        ? ofState
        : "%s AND r.state = 'RUNNING' AND r.deadline_at <= '%s'"
            .formatted(ofState, SQL_TIME.format(overdueAt));
  }

  /** Leaves out the time, because each page has another one. */
  @Override
  public String filterKey() {
    return state + (overdueAt == null ? "" : " overdue");
  }

  @Override
  public SagaStatus read(String domain, String name, ResultRow row) throws SQLException {
    return SagaRow.read(row).status();
  }
}
