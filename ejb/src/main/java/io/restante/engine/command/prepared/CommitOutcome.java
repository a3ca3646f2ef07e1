package io.restante.engine.command.prepared;

/**
 * The outcome of a {@linkplain io.restante.engine.prepared.PreparedCommit prepared commit}: it is
 * finished, or it is aborted with a release or a nack of its received messages.
 *
 * @param detail why the attempt has failed, for a dead letter; or null
 */
public record CommitOutcome(Kind kind, String detail) {
  public static final CommitOutcome FINISH = new CommitOutcome(Kind.FINISH, null);
  public static final CommitOutcome RELEASE = new CommitOutcome(Kind.RELEASE, null);

  /** The reason of the nack after a failed commit. */
  public static final String ROLLBACK = "ROLLBACK";

  /** All but the first are aborts. */
  public enum Kind {
    FINISH,
    /** The attempt does not count. */
    RELEASE,
    NACK
  }

  public boolean finishes() {
    return kind == Kind.FINISH;
  }
}
