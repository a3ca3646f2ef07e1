package io.restante.web.request;

import io.restante.engine.resource.ListedState;
import io.restante.engine.resource.ResourceQuery;
import io.restante.error.ValidationFailedException;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.QueryParam;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The query parameters of lists of mailboxes or queues. */
public class ListParameters {
  @Parameter(description = "Only names with this prefix")
  @QueryParam("prefix")
  @DefaultValue("")
  private String prefix;

  @Parameter(
      description = "`RUNNING`, `PAUSED` or `INCONSISTENT`. Default: all states",
      schema = @Schema(implementation = ListedState.class))
  @QueryParam("state")
  private String state;

  @Parameter(description = "`name`, or a number of the items, highest first. Default: `name`")
  @QueryParam("sort")
  @DefaultValue(ResourceQuery.BY_NAME)
  private String sort;

  @Parameter(description = "1 to 100. Default: 50")
  @QueryParam("limit")
  private String limit;

  @Parameter(description = "`nextCursor` of the previous page")
  @QueryParam("cursor")
  private String cursor;

  /**
   * Returns the query for a list of the domain.
   *
   * @throws ValidationFailedException if a parameter is outside its range
   */
  public ResourceQuery of(String domain) {
    return new ResourceQuery(
        domain,
        prefix,
        QueryValues.constant("state", state, ListedState.class),
        sort,
        (int) QueryNumbers.parse("limit", limit, 50, 1, 100),
        cursor);
  }
}
