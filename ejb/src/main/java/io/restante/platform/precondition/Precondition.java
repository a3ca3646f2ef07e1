package io.restante.platform.precondition;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The settings that the caller of a write has seen. A write checks them after it has locked its
 * resource. If two writes create a resource at once, the second one violates the unique name. It is
 * repeated, and then finds the resource.
 *
 * @param expected a {@link SettingsTag}, or the value of a constant
 */
public record Precondition(String expected) {

  /** The write applies in any case. */
  public static final Precondition NONE = new Precondition(null);

  /** The resource must not exist. */
  public static final Precondition ABSENT = new Precondition("");

  /** The resource must exist. */
  public static final Precondition PRESENT = new Precondition("*");

  /**
   * Requires that the precondition holds.
   *
   * @param kind names the resource in the refusal, such as {@code queue}
   * @param current returns the tag of the locked resource, or nothing if it does not exist
   * @throws RestanteException REVISION_CONFLICT
   */
  public void require(String kind, Supplier<Optional<String>> current) {
    if (equals(NONE)) {
      return;
    }
    Optional<String> tag = current.get();
    if (equals(ABSENT)) {
      refuseIf(tag.isPresent(), "The %s exists already.".formatted(kind));
    } else {
      refuseIf(tag.isEmpty(), "The %s does not exist.".formatted(kind));
      refuseIf(
          !equals(PRESENT) && !tag.get().equals(expected),
          "The %s was changed or replaced. Read it and decide again.".formatted(kind));
    }
  }

  private static void refuseIf(boolean isViolated, String detail) {
    if (isViolated) {
      throw new RestanteException(ErrorCode.REVISION_CONFLICT, detail);
    }
  }
}
