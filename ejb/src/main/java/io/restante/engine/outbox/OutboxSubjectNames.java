package io.restante.engine.outbox;

/**
 * Finds the name of the resource that an outbox event is about, for its dead letter reference. Each
 * feature has a bean for its own subjects.
 */
public interface OutboxSubjectNames {
  /** Returns the type of subject that this bean knows: see {@link OutboxIntent#subjectType}. */
  String subjectType();

  /** Returns the name of a subject, or {@link Name#NONE} if it was deleted. Takes no locks. */
  Name nameOf(long subjectId);

  /**
   * The name of a subject. Both parts are null if it was deleted.
   *
   * @param resource the resource, as the audit names it, such as {@code mailboxes/inbox}
   */
  record Name(String domain, String resource) {
    public static final Name NONE = new Name(null, null);
  }
}
