package io.restante.delivery.mailbox;

import io.restante.delivery.mailbox.ForwardEnvelopesCommand.Outcome;
import io.restante.error.ErrorCode;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The way of this node through one mailbox. As long as all envelopes are forwarded, each batch
 * begins with the oldest. Behind an envelope that is stuck or waits for the share of its sender,
 * the scan keeps its position, and passes the later envelopes of this sender. After a pause it
 * begins again, and so tries that envelope.
 *
 * <p>A new scan is always safe. It only costs the reads of the envelopes that are passed.
 */
final class ForwardScan {
  /** The code of a forward with a sender that has reached its {@link QueueShare}. */
  static final String SHARE_EXHAUSTED = "SHARE_EXHAUSTED";

  private static final int PAGE_SIZE = 200;

  /** After a refusal, a few envelopes show whether the queue has room again. */
  private static final int PROBE_SIZE = 10;

  private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(8);

  /** Each passed envelope delays the next scan, so that scans take a small part of the time. */
  private static final Duration PAUSE_PER_ENVELOPE = Duration.ofMillis(1);

  private final long revision;
  private final Map<String, ErrorCode> stuck = new HashMap<>();
  private final Set<String> atShare = new LinkedHashSet<>();
  private long shareCheckAt;
  private long position;
  private long passed;
  private Long restartAt;
  private long resumeAt;
  private Duration pause = Duration.ZERO;

  /**
   * @param revision that of the forward
   */
  ForwardScan(long revision) {
    this.revision = revision;
  }

  /** Returns true if the scan can go on at a time of {@link System#nanoTime}. */
  boolean continues(long currentRevision, long now) {
    return revision == currentRevision && (restartAt == null || now - restartAt < 0);
  }

  boolean pauses(long now) {
    return !pause.isZero() && now - resumeAt < 0;
  }

  /** Returns the sequence behind which the next page begins. */
  long position() {
    return position;
  }

  int pageSize() {
    return pause.isZero() ? PAGE_SIZE : PROBE_SIZE;
  }

  boolean passes(String sender) {
    return stuck.containsKey(sender) || atShare.contains(sender);
  }

  /**
   * Returns a few senders that wait for their share, once in an interval while the scan waits for
   * its restart. If one has room, the pause after a large backlog would leave consumers idle.
   */
  List<String> takeSendersToCheck(long now) {
    if (restartAt == null || now - shareCheckAt < 0) {
      return List.of();
    }
    shareCheckAt = now + FIRST_PAUSE.toNanos();
    return atShare.stream().limit(PROBE_SIZE).toList();
  }

  /** Returns true if a new scan would do the same. */
  boolean isNew() {
    return stuck.isEmpty() && atShare.isEmpty() && pause.isZero();
  }

  /** Notes the outcome of a page. Returns why envelopes wait, or null if none is known to wait. */
  String after(ForwardPage page, Outcome outcome, long now) {
    if (outcome.refusal() != null) {
      pause = outcome.forwarded() > 0 || pause.isZero() ? FIRST_PAUSE : longerPause();
      resumeAt = now + pause.toNanos();
      return outcome.refusal().name();
    }
    pause = Duration.ZERO;
    stuck.putAll(outcome.stuck());
    atShare.addAll(page.atShare());
    if (stuck.isEmpty() && atShare.isEmpty()) {
      return null;
    }
    position = Math.max(position, page.last());
    passed += page.envelopes() - outcome.forwarded();
    if (!page.hasMore() && restartAt == null) {
      restartAt = now + FIRST_PAUSE.plus(PAUSE_PER_ENVELOPE.multipliedBy(passed)).toNanos();
      shareCheckAt = now + FIRST_PAUSE.toNanos();
    }
    return stuck.isEmpty() ? SHARE_EXHAUSTED : stuck.values().iterator().next().name();
  }

  private Duration longerPause() {
    return pause.compareTo(LONGEST_PAUSE) < 0 ? pause.multipliedBy(2) : pause;
  }
}
