package io.restante.topic.group.store;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import java.sql.SQLException;
import java.time.Duration;

/**
 * A group and the state of its topic, as one statement has read them.
 *
 * @param firstPosition the first retained position of the topic
 * @param nextPosition the next position of the topic
 */
public record StoredGroup(
    GroupProgress progress,
    Group group,
    long firstPosition,
    long nextPosition,
    boolean topicInconsistent,
    boolean topicPaused) {

  /**
   * The columns of a progress {@code p} and a group {@code r}. Subselects read the topic, because
   * they lock nothing and do not wait.
   */
  public static final String COLUMNS =
      SqlStatement.columns("p", GroupProgress.COLUMNS)
          + ", "
          + SqlStatement.columns("r", Group.COLUMNS)
          + ofTopic("first_position")
          + ofTopic("next_position")
          + ofTopic("inconsistent_since IS NOT NULL")
          + ", (SELECT t.paused FROM topic t WHERE t.id = p.topic_id)";

  private static final Duration RETRY_AFTER = Duration.ofSeconds(30);

  public static StoredGroup read(ResultRow row) throws SQLException {
    return new StoredGroup(
        GroupProgress.read(row),
        new Group(row),
        row.number(),
        row.number(),
        row.flag(),
        row.flag());
  }

  /** Returns true if events were removed that the group needs. Only a seek ends this state. */
  public boolean hasLostEvents() {
    return progress.window().needsAfter() + 1 < firstPosition;
  }

  /**
   * Requires that the topic has all events that the group needs.
   *
   * @throws RestanteException RECOVERY_REQUIRED if the topic is inconsistent; HISTORY_UNAVAILABLE
   *     if events were removed
   */
  public void requireHistory() {
    if (topicInconsistent) {
      throw new RestanteException(
          ErrorCode.RECOVERY_REQUIRED,
          "The counters of the topic are inconsistent. An administrator must repair the topic.",
          RETRY_AFTER);
    }
    if (hasLostEvents()) {
      throw new RestanteException(
          ErrorCode.HISTORY_UNAVAILABLE,
          "Events after position %d were removed before the group finished them. Move it by a seek."
              .formatted(progress.window().needsAfter()));
    }
  }

  /**
   * Requires that the group can deliver events.
   *
   * @param pause the present pause of the group, or null
   * @throws RestanteException DISPATCH_PAUSED if the group or the topic is paused; also see {@link
   *     #requireHistory}
   */
  public void requireDelivering(GroupProgress.Pause pause) {
    if (pause != null || topicPaused) {
      throw new RestanteException(
          ErrorCode.DISPATCH_PAUSED,
          pause == GroupProgress.Pause.DEAD_LETTER
              ? "The group is paused because of a dead letter. Redrive or discard it."
              : "The group or its topic is paused. Repeat the request later.",
          RETRY_AFTER);
    }
    requireHistory();
  }

  private static String ofTopic(String column) {
    return ", (SELECT c." + column + " FROM topic_counter c WHERE c.topic_id = p.topic_id)";
  }
}
