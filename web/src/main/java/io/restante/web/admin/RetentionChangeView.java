package io.restante.web.admin;

import io.restante.mailbox.retention.RetentionChangeService;
import io.restante.mailbox.retention.RetentionChangeState;
import io.restante.mailbox.retention.RetentionChangeState.Affected;
import io.restante.mailbox.retention.RetentionChangeState.Stage;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * A retention change.
 *
 * @param remove envelopes to remove, as the preview found them
 * @param shorten envelopes that expire earlier, as the preview found them
 * @param confirmationToken only in the response to the preview
 * @param removed envelopes that were removed so far; absent before the change has started
 * @param shortened envelopes that expire earlier so far; absent before the change has started
 * @param alreadyGone envelopes of the preview that were finalized, expired or deleted before the
 *     change reached them. Together with {@code removed} and {@code shortened}, they are the
 *     numbers of the preview. Absent until the change is done
 * @param mailboxesLeft the number of mailboxes that remain; absent before the change has started
 */
@Schema(name = "RetentionChange")
public record RetentionChangeView(
    String id,
    Stage state,
    String domain,
    String mailboxPattern,
    long ttlSeconds,
    Instant previewedAt,
    Affected remove,
    Affected shorten,
    String confirmationToken,
    Instant confirmBy,
    Instant appliedAt,
    Instant finishedAt,
    Affected removed,
    Affected shortened,
    Gone alreadyGone,
    Long mailboxesLeft) {
  /**
   * Envelopes of the preview that the change did not find: of those to remove, and of those that
   * should expire earlier.
   */
  @Schema(name = "GoneEnvelopes")
  public record Gone(Affected remove, Affected shorten) {}

  /** The confirmation of a preview. */
  @Schema(name = "RetentionConfirmation")
  public record Confirmation(String confirmationToken) {}

  /** A page of retention changes, newest first. */
  @Schema(name = "RetentionChangePage")
  public record Page(List<RetentionChangeView> changes, String nextCursor, boolean hasMore) {}

  static RetentionChangeView of(RetentionChangeService.Previewed previewed) {
    return of(previewed.state(), previewed.confirmationToken());
  }

  static RetentionChangeView of(RetentionChangeState change) {
    return of(change, null);
  }

  private static RetentionChangeView of(RetentionChangeState change, String confirmationToken) {
    boolean started = change.appliedAt() != null;
    return new RetentionChangeView(
        change.id(),
        change.stage(),
        change.domain(),
        change.mailboxPattern(),
        change.ttlSeconds(),
        change.previewedAt(),
        change.remove(),
        change.shorten(),
        confirmationToken,
        change.confirmBy(),
        change.appliedAt(),
        change.finishedAt(),
        started ? change.removed() : null,
        started ? change.shortened() : null,
        change.stage() == Stage.DONE ? gone(change) : null,
        started ? change.mailboxesLeft() : null);
  }

  private static Gone gone(RetentionChangeState change) {
    return new Gone(
        change.remove().without(change.removed()), change.shorten().without(change.shortened()));
  }
}
