package io.restante.inbox.service;

/**
 * The whole {@link ErrorText} of a failure.
 *
 * @param source the reference of {@link FailureSources} to the message's source, or null
 */
public record FailureText(String text, String source) {
  /** Returns the part that is stored unencrypted. */
  String classes() {
    return ErrorText.classesOf(text);
  }

  @Override
  public String toString() {
    return classes();
  }
}
