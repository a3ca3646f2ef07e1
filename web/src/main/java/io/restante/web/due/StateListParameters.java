package io.restante.web.due;

import io.restante.engine.resource.ResourceQuery;
import io.restante.web.request.QueryNumbers;
import io.restante.web.request.QueryValues;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.QueryParam;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The query parameters of lists of schedules or sagas. */
public class StateListParameters {
  @Parameter(description = "Only names with this prefix")
  @QueryParam("prefix")
  @DefaultValue("")
  private String prefix;

  @Parameter(description = "Only this state")
  @QueryParam("state")
  private String state;

  @Parameter(description = "1 to 100. Default: 50")
  @QueryParam("limit")
  private String limit;

  @Parameter(description = "`nextCursor` of the previous page")
  @QueryParam("cursor")
  private String cursor;

  public ResourceQuery of(String domain) {
    return new ResourceQuery(
        domain,
        prefix,
        null,
        ResourceQuery.BY_NAME,
        (int) QueryNumbers.parse("limit", limit, 50, 1, 100),
        cursor);
  }

  /** Returns the state, or null for all states. */
  public <S extends Enum<S>> S state(Class<S> type) {
    return QueryValues.constant("state", state, type);
  }
}
