package io.restante.web.request;

import io.restante.error.ValidationFailedException;
import jakarta.ws.rs.HeaderParam;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The headers that make a write depend on a revision. */
public class Preconditions {
  private static final Pattern REVISION = Pattern.compile("\"([1-9][0-9]{0,17})\"");

  @Parameter(description = "The expected revision, in quotes")
  @HeaderParam("If-Match")
  private String ifMatch;

  @Parameter(description = "`*`: the request may only create")
  @HeaderParam("If-None-Match")
  private String ifNoneMatch;

  /**
   * Returns the expected revision: 0 if there must be none, or null if the request has no
   * condition.
   */
  public Long ifRevision() {
    if (ifNoneMatch != null) {
      if (ifMatch != null || !ifNoneMatch.equals("*")) {
        throw new ValidationFailedException("If-None-Match", "must be *, and excludes If-Match");
      }
      return 0L;
    }
    if (ifMatch == null) {
      return null;
    }
    Matcher revision = REVISION.matcher(ifMatch);
    if (!revision.matches()) {
      throw new ValidationFailedException(
          "If-Match", "must be a revision in quotes, such as \"1\"");
    }
    return Long.valueOf(revision.group(1));
  }
}
