package io.restante.mailbox.store;

import io.restante.mailbox.MailboxAddress;
import io.restante.platform.database.BulkUpdate;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.RowLock;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * Finds the envelopes for which a webhook with a delay is still to be called. They lie above {@code
 * mailbox.woken_sequence}, which each successful call raises. Reads take no lock.
 */
@ApplicationScoped
public class WakeUpStore {
  /** Release 6 can leave a {@code woken_sequence} beyond the end. Such a value counts as none. */
  private static final String WOKEN = "IF(m.woken_sequence < m.next_sequence, m.woken_sequence, 0)";

  private static final String FIRST = "GREATEST(m.first_sequence, %s + 1)".formatted(WOKEN);

  /** The columns of a {@link MailboxSnapshot}. Their parameter is the present time. */
  public static final String SNAPSHOT_COLUMNS =
      """
      m.id, d.name, m.name, m.domain_id, %s, m.next_sequence - 1, m.last_accepted_at,
        IF(e.wake AND e.kind = 0 AND (e.expires_at IS NULL OR e.expires_at > ?), e.accepted_at, NULL),
        p.disabled_at IS NOT NULL, p.erasing_since IS NOT NULL
      """
          .formatted(FIRST);

  /** The tables of snapshots, with the mailbox as {@code m}. Their parameter is a list of ids. */
  public static final String SNAPSHOT_TABLES =
      """
      JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT PATH '$')) k
        STRAIGHT_JOIN mailbox m FORCE INDEX (PRIMARY) ON m.id = k.id
        STRAIGHT_JOIN domain d FORCE INDEX (PRIMARY) ON d.id = m.domain_id
        LEFT JOIN device v ON v.mailbox_id = m.id LEFT JOIN principal p ON p.id = v.principal
        LEFT JOIN envelope e FORCE INDEX (PRIMARY) ON e.mailbox_id = m.id AND e.sequence = %s
      """
          .formatted(FIRST);

  private static final String OLDEST =
      """
      SELECT e.accepted_at FROM envelope e FORCE INDEX (PRIMARY)
        WHERE e.mailbox_id = ? AND e.sequence >= ? AND e.sequence <= ? %s
          AND (e.expires_at IS NULL OR e.expires_at > ?) ORDER BY e.sequence LIMIT 1
      """;

  private static final SqlStatement OLDEST_WAKING =
      new SqlStatement(OLDEST.formatted("AND e.wake AND e.kind = 0"));
  private static final SqlStatement OLDEST_OF_ALL = new SqlStatement(OLDEST.formatted(""));

  private static final SqlStatement OLDEST_REPLACED =
      new SqlStatement(
          """
          SELECT e.waiting_since FROM envelope e FORCE INDEX (PRIMARY)
            WHERE e.mailbox_id = ? AND e.sequence >= ? AND e.sequence <= ?
              AND e.waiting_since IS NOT NULL AND (e.expires_at IS NULL OR e.expires_at > ?)
            ORDER BY e.waiting_since LIMIT 1
          """);
  private static final SqlStatement WAKING_WHEN_NEARLY_FULL =
      new SqlStatement(
          """
          SELECT m.id FROM JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT PATH '$')) k
            STRAIGHT_JOIN mailbox m FORCE INDEX (PRIMARY) ON m.id = k.id
            WHERE NOT IF(m.webhook,
              (SELECT w.silent_when_nearly_full FROM mailbox_webhook w WHERE w.mailbox_id = m.id),
              (SELECT d.silent_when_nearly_full FROM domain_webhook d WHERE d.domain_id = m.domain_id))
          """);

  private static final RowLock<LockedRow> LOCK =
      new RowLock<>(
          "m.id, %s, m.next_sequence - 1, m.last_accepted_at".formatted(WOKEN),
          "mailbox m",
          "m.id",
          "",
          row -> new LockedRow(row.number(), row.number(), row.number(), row.instant()));

  private static final SqlStatement NEWEST_ACCEPTED_AT =
      new SqlStatement(
          """
          SELECT e.accepted_at FROM envelope e FORCE INDEX (PRIMARY)
            WHERE e.mailbox_id = ? AND e.sequence >= ? AND e.sequence <= ?
            ORDER BY e.sequence DESC LIMIT 1
          """);

  private static final BulkUpdate MARK_WOKEN =
      new BulkUpdate(
          "mailbox m",
          """
          id BIGINT
          woken_sequence BIGINT
          """);

  @PersistenceContext private EntityManager entities;
  @Inject private MailboxStore mailboxes;
  @Inject private SenderStore senders;

  /**
   * A mailbox before a call.
   *
   * @param first all envelopes below this sequence are removed, or have had their call
   * @param last the last committed sequence
   * @param lastAcceptedAt null if the mailbox has never had an envelope
   * @param firstWakingAt when the envelope {@code first} was accepted, if it is pending and wakes.
   *     Otherwise null
   * @param isDeviceDisabled whether the mailbox belongs to a disabled device
   * @param isBeingErased whether the erasure of its device has begun
   */
  public record MailboxSnapshot(
      long id,
      MailboxAddress address,
      long domainId,
      long first,
      long last,
      Instant lastAcceptedAt,
      Instant firstWakingAt,
      boolean isDeviceDisabled,
      boolean isBeingErased) {

    /** Reads the {@link #SNAPSHOT_COLUMNS}. */
    public static MailboxSnapshot read(ResultRow row) throws SQLException {
      return new MailboxSnapshot(
          row.number(),
          new MailboxAddress(row.text(), row.text()),
          row.number(),
          row.number(),
          row.number(),
          row.instant(),
          row.instant(),
          row.flag(),
          row.flag());
    }
  }

  private record LockedRow(long id, long woken, long last, Instant lastAcceptedAt) {}

  /**
   * Returns the time of acceptance of the oldest pending envelope that still needs a call. This
   * needs no statement if the mailbox is empty, or if its first envelope wakes.
   */
  public Optional<Instant> oldestWaking(MailboxSnapshot mailbox, Instant now) {
    return Optional.ofNullable(mailbox.firstWakingAt())
        .or(() -> oldest(OLDEST_WAKING, mailbox, now));
  }

  /**
   * Does {@link #oldestWaking} for all envelopes, also those that do not wake. Returns nothing
   * unless the mailbox or the share of a sender is nearly full.
   */
  public Optional<Instant> oldestIfNearlyFull(MailboxSnapshot mailbox, Instant now) {
    return oldest(OLDEST_OF_ALL, mailbox, now)
        .filter(any -> mailboxes.read(mailbox.id()).filter(this::isNearlyFull).isPresent());
  }

  /**
   * Returns the time of acceptance of the oldest envelope in whose place one waits that has had no
   * call. This reads all envelopes without a call.
   */
  public Optional<Instant> oldestReplaced(MailboxSnapshot mailbox, Instant now) {
    return oldest(OLDEST_REPLACED, mailbox, now);
  }

  /** Returns those of the mailboxes whose webhook has {@code wakeWhenNearlyFull}. */
  public List<Long> wakingWhenNearlyFull(Collection<Long> mailboxIds) {
    return mailboxIds.isEmpty()
        ? List.of()
        : WAKING_WHEN_NEARLY_FULL.list(entities, ResultRow::number, JsonList.ofIds(mailboxIds));
  }

  /**
   * Locks mailboxes, and stores that the envelopes of their snapshots have had their call. Skips a
   * locked mailbox, because an application may hold it for long. Also skips a mailbox that has lost
   * envelopes of the snapshot. In both cases, the next event of the mailbox may repeat the call.
   */
  public void markWoken(Collection<MailboxSnapshot> called) {
    if (called.isEmpty()) {
      return;
    }
    Map<Long, MailboxSnapshot> latest =
        called.stream()
            .collect(
                Collectors.toMap(
                    MailboxSnapshot::id,
                    mailbox -> mailbox,
                    BinaryOperator.maxBy(Comparator.comparingLong(MailboxSnapshot::last))));
    List<MailboxSnapshot> woken = new ArrayList<>();
    for (LockedRow row : LOCK.lock(entities, new TreeSet<>(latest.keySet()), false)) {
      MailboxSnapshot mailbox = latest.get(row.id());
      if (row.woken() < mailbox.last() && continues(row, mailbox)) {
        woken.add(mailbox);
      }
    }
    MARK_WOKEN.run(entities, woken, mailbox -> List.of(mailbox.id(), mailbox.last()));
  }

  /**
   * Returns false if a crash of the database has lost submits that the snapshot had seen (ADR 94).
   * Their sequences are then free again, or belong to envelopes that were accepted later.
   */
  private boolean continues(LockedRow row, MailboxSnapshot before) {
    if (row.last() < before.last()) {
      return false;
    }
    return Objects.equals(row.lastAcceptedAt(), before.lastAcceptedAt())
        || NEWEST_ACCEPTED_AT
            .list(entities, ResultRow::instant, before.id(), before.first(), before.last())
            .stream()
            .allMatch(
                accepted ->
                    before.lastAcceptedAt() != null && !accepted.isAfter(before.lastAcceptedAt()));
  }

  private boolean isNearlyFull(Mailbox mailbox) {
    return mailbox.isNearQuota(mailbox.pending())
        || (mailbox.hasShare() && mailbox.isNearShare(senders.largest(mailbox.id())));
  }

  private Optional<Instant> oldest(SqlStatement query, MailboxSnapshot mailbox, Instant now) {
    if (mailbox.first() > mailbox.last()) {
      return Optional.empty();
    }
    return query
        .list(entities, ResultRow::instant, mailbox.id(), mailbox.first(), mailbox.last(), now)
        .stream()
        .findFirst();
  }
}
