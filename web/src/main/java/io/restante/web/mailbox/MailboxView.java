package io.restante.web.mailbox;

import io.restante.engine.resource.ResourcePage;
import io.restante.engine.resource.SequencedState;
import io.restante.mailbox.Acknowledgements;
import io.restante.mailbox.MailboxSettings;
import io.restante.mailbox.MailboxState;
import io.restante.mailbox.Retention;
import io.restante.mailbox.administration.ListedMailbox;
import io.restante.platform.precondition.SettingsTag;
import io.restante.platform.precondition.TaggedSettings;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The settings and counters of a mailbox.
 *
 * @param fullPercent only in lists: the used percentage of the quota that is used more
 * @param webhook only in lists: the result of the last call; absent if there is no webhook
 * @param nearLimit only in lists: the quota or share that is reached or nearly reached
 * @param enrolled only in lists: true for the mailbox of an enrolled device, and otherwise absent
 * @param erasingSince only in lists: when the erasure of that device began
 * @param lastSequence only in the answer to a GET of one mailbox
 */
@Schema(name = "Mailbox")
public record MailboxView(
    String domain,
    String mailbox,
    Retention retention,
    Long defaultTtlSeconds,
    long maxPendingCount,
    long maxPendingBytes,
    long maxPendingCountPerSender,
    long maxPendingBytesPerSender,
    int maxEnvelopeBytes,
    Acknowledgements acknowledgements,
    boolean encrypted,
    long pendingCount,
    long pendingBytes,
    long quarantinedCount,
    long expiredCount,
    Instant receiverSeenAt,
    Instant createdAt,
    Long fullPercent,
    ListedMailbox.Webhook webhook,
    String nearLimit,
    Boolean enrolled,
    Instant erasingSince,
    Long lastSequence,
    String etag)
    implements TaggedSettings {
  public static MailboxView of(MailboxState state) {
    return of(state, null, null);
  }

  static MailboxView of(SequencedState<MailboxState> read) {
    return of(read.state(), null, read.lastSequence());
  }

  static MailboxView listed(ListedMailbox item) {
    return of(item.state(), item, null);
  }

  private static MailboxView of(MailboxState state, ListedMailbox listed, Long lastSequence) {
    MailboxSettings settings = state.settings();
    return new MailboxView(
        state.address().domain(),
        state.address().mailbox(),
        settings.retention(),
        settings.defaultTtlSeconds(),
        settings.maxPendingCount(),
        settings.maxPendingBytes(),
        Objects.requireNonNullElse(settings.maxPendingCountPerSender(), 0L),
        Objects.requireNonNullElse(settings.maxPendingBytesPerSender(), 0L),
        settings.maxEnvelopeBytes(),
        settings.acknowledgements(),
        settings.encrypted(),
        state.pendingCount(),
        state.pendingBytes(),
        state.quarantinedCount(),
        state.expiredCount(),
        state.receiverSeenAt(),
        state.createdAt(),
        listed == null ? null : listed.fullPercent(),
        listed == null ? null : listed.webhook(),
        listed == null ? null : listed.nearLimit(),
        (listed != null && listed.enrolled()) ? true : null,
        listed == null ? null : listed.erasingSince(),
        lastSequence,
        SettingsTag.of(state));
  }

  /** A page of the mailboxes of a domain. */
  @Schema(name = "MailboxPage")
  public record Page(List<MailboxView> mailboxes, long total, boolean hasMore, String nextCursor) {
    static Page of(ResourcePage<ListedMailbox> page) {
      return new Page(
          page.items().stream().map(MailboxView::listed).toList(),
          page.total(),
          page.hasMore(),
          page.nextCursor());
    }
  }
}
