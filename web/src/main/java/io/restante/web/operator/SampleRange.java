package io.restante.web.operator;

import io.restante.web.request.QueryValues;
import jakarta.ws.rs.QueryParam;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The query parameters of samples. */
public class SampleRange {
  @Parameter(description = "At most 30 days ago. Default: 3 hours ago")
  @QueryParam("from")
  private String from;

  @Parameter(description = "Default: now")
  @QueryParam("to")
  private String to;

  Instant from() {
    return QueryValues.time("from", from);
  }

  Instant to() {
    return QueryValues.time("to", to);
  }
}
