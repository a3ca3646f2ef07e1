package io.restante.web.request;

import io.restante.error.ValidationFailedException;
import io.restante.platform.precondition.Precondition;
import io.restante.platform.precondition.SettingsTag;
import jakarta.ws.rs.HeaderParam;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The headers that make a write depend on a revision, or on the ETag of settings. */
public class Preconditions {
  /** A proxy that compresses makes a tag weak or adds a suffix. A shell removes the quotes. */
  private static final String FORMS = "(?:W/)?(\"?)(%s)(?:-(?:gzip|br))?\\1";

  private static final Pattern REVISION = Pattern.compile(FORMS.formatted("\\d{1,18}"));
  private static final Pattern ETAG =
      Pattern.compile(FORMS.formatted("\\*|[0-9a-f]{" + SettingsTag.LENGTH + "}"));

  @Parameter(description = "The expected `etag` or revision, in quotes")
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
    if (mayOnlyCreate()) {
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

  /** Returns the condition of a request that changes or deletes settings. */
  public Precondition onSettings() {
    if (mayOnlyCreate()) {
      return Precondition.ABSENT;
    }
    if (ifMatch == null) {
      return Precondition.NONE;
    }
    return value(ETAG, ifMatch)
        .map(Precondition::new)
        .orElseThrow(
            () ->
                new ValidationFailedException(
                    "If-Match", "must be the etag of the resource, in quotes"));
  }

  /** Returns true if If-Match has an ETag. A schedule also takes a revision. */
  public boolean hasEtag() {
    return value(ETAG, ifMatch).isPresent();
  }

  /** Returns the revision in If-Match, if it has one. */
  public Optional<Long> revision() {
    return mayOnlyCreate() ? Optional.empty() : number(ifMatch);
  }

  private boolean mayOnlyCreate() {
    if (ifNoneMatch != null && (ifMatch != null || !ifNoneMatch.equals("*"))) {
      throw new ValidationFailedException("If-None-Match", "must be *, and excludes If-Match");
    }
    return ifNoneMatch != null;
  }

  /** Returns the number in the value of If-Match, or nothing if it is absent or malformed. */
  public static Optional<Long> number(String ifMatch) {
    return value(REVISION, ifMatch).map(Long::valueOf);
  }

  private static Optional<String> value(Pattern form, String ifMatch) {
    return Optional.ofNullable(ifMatch)
        .map(form::matcher)
        .filter(Matcher::matches)
        .map(tag -> tag.group(2));
  }
}
