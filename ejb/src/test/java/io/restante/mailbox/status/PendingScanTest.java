package io.restante.mailbox.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.mailbox.ListedEnvelope;
import io.restante.mailbox.PendingListQuery;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PendingScanTest implements PendingScan.Source {
  private static final Instant BEFORE = Instant.parse("2027-01-01T00:00:00Z");
  private static final Instant NOW = BEFORE.plusSeconds(60);

  private final NavigableMap<String, ScannedMailbox> mailboxes = new TreeMap<>();
  private final Map<Long, List<ListedEnvelope>> envelopes = new HashMap<>();
  private int rows;
  private int reads;

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 19, 20, 100})
  void pagesHaveEachOldEnvelopeOnceAndInOrder(int limit) {
    List<ListedEnvelope> expected = new ArrayList<>(mailbox("a", 0, 40, 3));
    mailbox("b", 0, 0, 0);
    expected.addAll(mailbox("c", 45, 101, 0));
    mailbox("d", 2, 0, 2);

    assertThat(all(limit)).isEqualTo(expected);
  }

  @Test
  void fullPageAtTheEndHasNoCursor() {
    mailbox("a", 0, 2, 1);
    mailbox("b", 1, 0, 0);

    assertThat(page(ScanPosition.START, 2).next()).isNull();
    assertThat(page(ScanPosition.START, 1).next()).isNotNull();
  }

  @Test
  void mailboxIsLeftAtItsFirstNewEnvelope() {
    mailbox("a", 0, 1, 5_000);

    assertThat(all(50)).hasSize(1);
    assertThat(reads).isEqualTo(2);
  }

  @Test
  void emptyMailboxesAndExpiredEnvelopesUseTheBudget() {
    for (int i = 0; i < 12_000; i++) {
      mailbox("empty-" + i, 0, 0, 0);
    }
    List<ListedEnvelope> expected = mailbox("full", 25_000, 1, 0);

    assertThat(page(ScanPosition.START, 100).envelopes()).isEmpty();
    assertThat(all(100)).isEqualTo(expected);
  }

  @Test
  void mailboxesWithOnlyNewEnvelopesUseTheBudget() {
    for (int i = 0; i < 2_000; i++) {
      mailbox("new-" + i, 0, 0, 1);
    }
    List<ListedEnvelope> expected = mailbox("old", 0, 1, 0);

    assertThat(all(100)).isEqualTo(expected);
  }

  @Test
  void newMailboxWithTheNameOfThePositionIsReadFromItsBeginning() {
    mailbox("a", 0, 3, 0);
    ScanPosition position = page(ScanPosition.START, 2).next();

    List<ListedEnvelope> expected = mailbox("a", 0, 1, 0);

    assertThat(page(position, 2).envelopes()).isEqualTo(expected);
  }

  @Test
  void lengthOfAPositionDependsOnlyOnTheName() {
    assertThat(new ScanPosition("a", 1, 1).text())
        .hasSameSizeAs(new ScanPosition("a", 1_000_000, Long.MAX_VALUE).text());
  }

  private List<ListedEnvelope> all(int limit) {
    List<ListedEnvelope> found = new ArrayList<>();
    ScanPosition position = ScanPosition.START;
    while (position != null) {
      PendingScan.Result page = page(ScanPosition.parse(position.text()), limit);
      assertThat(page.next()).isNotEqualTo(position);
      found.addAll(page.envelopes());
      position = page.next();
    }
    return found;
  }

  /** Reads a page, and requires that it stays within its limits. */
  private PendingScan.Result page(ScanPosition after, int limit) {
    rows = 0;
    reads = 0;
    PendingListQuery query = new PendingListQuery("main", BEFORE, null, null, limit);
    PendingScan.Result page = PendingScan.page(this, query, after, NOW);
    assertThat(page.envelopes()).hasSizeLessThanOrEqualTo(limit);
    assertThat(rows)
        .isLessThanOrEqualTo(PendingScan.BUDGET + PendingScan.MAILBOXES_PER_READ + limit);
    assertThat(reads).isLessThanOrEqualTo(PendingScan.BUDGET / PendingScan.MIN_ROWS_PER_READ + 2);
    return page;
  }

  /** Adds a mailbox with expired, old and new envelopes in this order. Returns the old ones. */
  private List<ListedEnvelope> mailbox(String name, int expired, int old, int recent) {
    long id = envelopes.size() + 1L;
    List<ListedEnvelope> stored =
        LongStream.rangeClosed(1, (long) expired + old + recent)
            .mapToObj(
                n ->
                    new ListedEnvelope(
                        name,
                        "sender",
                        id + "-" + n,
                        n,
                        n > expired + old ? BEFORE : BEFORE.minusMillis(1),
                        n > expired ? null : NOW,
                        null))
            .toList();
    mailboxes.put(name, new ScannedMailbox(id, name, 1, stored.size() + 1L, null));
    envelopes.put(id, stored);
    return stored.subList(expired, expired + old);
  }

  @Override
  public List<ScannedMailbox> mailboxes(String from, int limit) {
    return counted(mailboxes.tailMap(from, true).values().stream().limit(limit).toList());
  }

  @Override
  public List<ListedEnvelope> envelopes(ScannedMailbox mailbox, long after, int limit) {
    return counted(envelopes.get(mailbox.id()).stream().skip(after).limit(limit).toList());
  }

  private <T> List<T> counted(List<T> found) {
    reads++;
    rows += found.size();
    return found;
  }
}
