package io.restante.web.topic.group;

import io.restante.engine.resource.ResourcePage;
import io.restante.platform.precondition.SettingsTag;
import io.restante.platform.precondition.TaggedSettings;
import io.restante.queue.QueueOrdering;
import io.restante.queue.RetryJitter;
import io.restante.topic.GroupSettings;
import io.restante.topic.GroupState;
import io.restante.topic.Idle;
import io.restante.topic.ParkedEvent;
import io.restante.topic.group.administration.SeekEffect;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The settings and the progress of a group.
 *
 * @param checkpoint all events up to this position are finished, or excluded by the filter
 * @param issued all events up to this position were examined
 */
@Schema(name = "Group")
public record GroupView(
    String domain,
    String topic,
    String group,
    GroupRequest.Filter filter,
    QueueOrdering ordering,
    ParkedEvent parkedHead,
    int maxWindow,
    int maxDeadLetters,
    int maxAttempts,
    int maxLeaseSeconds,
    long retryBaseMillis,
    long retryMaxMillis,
    double retryFactor,
    RetryJitter retryJitter,
    String deadLetterQueue,
    boolean paused,
    boolean inconsistent,
    long generation,
    long checkpoint,
    long issued,
    long unfinished,
    long deadLetters,
    GroupState.Lag lag,
    Idle idle,
    Integer neededBytes,
    Instant createdAt,
    String etag,
    SeekEffect seek)
    implements TaggedSettings {
  static GroupView of(GroupState state) {
    return of(state, null);
  }

  static GroupView of(GroupState state, SeekEffect seek) {
    GroupSettings settings = state.settings();
    return new GroupView(
        state.address().domain(),
        state.address().topic().topic(),
        state.address().group(),
        GroupRequest.Filter.of(settings.filter()),
        settings.ordering(),
        settings.parkedHead(),
        settings.maxWindow(),
        settings.maxDeadLetters(),
        settings.maxAttempts(),
        settings.maxLeaseSeconds(),
        settings.retry().baseMillis(),
        settings.retry().maxMillis(),
        settings.retry().factor(),
        settings.retry().jitter(),
        Objects.requireNonNullElse(settings.deadLetterQueue(), ""),
        state.paused(),
        state.inconsistent(),
        state.generation(),
        state.checkpoint(),
        state.issued(),
        state.unfinished(),
        state.deadLetters(),
        state.lag(),
        state.idle(),
        state.neededBytes(),
        state.createdAt(),
        SettingsTag.of(state),
        seek);
  }

  /** A page of the groups of a topic. */
  @Schema(name = "GroupPage")
  public record Page(List<GroupView> groups, long total, boolean hasMore, String nextCursor) {
    static Page of(ResourcePage<GroupState> page) {
      return new Page(
          page.items().stream().map(GroupView::of).toList(),
          page.total(),
          page.hasMore(),
          page.nextCursor());
    }
  }
}
