package io.restante.web.request;

import io.restante.error.ValidationFailedException;
import jakarta.ws.rs.HeaderParam;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The headers that make a write depend on a revision. */
public class Preconditions {
  /** A proxy that compresses makes a tag weak or adds a suffix. A shell removes the quotes. */
  private static final Pattern TAG = Pattern.compile("(?:W/)?(\"?)(\\d{1,18})(?:-(?:gzip|br))?\\1");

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
    return number(ifMatch)
        .filter(revision -> revision > 0)
        .orElseThrow(
            () ->
                new ValidationFailedException(
                    "If-Match", "must be a revision in quotes, such as \"1\""));
  }

  /** Returns the number in the value of If-Match, or nothing if it is absent or malformed. */
  public static Optional<Long> number(String ifMatch) {
    return Optional.ofNullable(ifMatch)
        .map(TAG::matcher)
        .filter(Matcher::matches)
        .map(tag -> Long.valueOf(tag.group(2)));
  }
}
