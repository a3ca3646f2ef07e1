package io.restante.engine.prepared;

import io.restante.engine.resource.MessageVolume;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/**
 * Reserves room in a locked resource for sends that are prepared and not finished, in the order of
 * their preparation. The reservations are the column {@code prepared} of the row that each write
 * locks. So quotas and the order of finishes need no further read.
 *
 * <p>The column has entries with semicolons between them. An entry has the id of its commit, the
 * hashes of its writer and its key, its messages and its bytes. Equal hashes of different texts
 * only make a finish wait, or a share look fuller.
 */
public final class SendReservations {
  /** This number fits into the column. */
  static final int MAX_ENTRIES = 1_000;

  /** The commits behind one in doubt must leave entries for other keys and writers. */
  static final int MAX_ORDERED_COMMITS = 250;

  /** The further keys of a commit share one entry, which counts for each key. */
  private static final int MAX_KEYS_PER_COMMIT = 16;

  private static final String NO_KEY = "-";
  private static final String ANY = "*";

  private final List<Entry> entries = new ArrayList<>();

  private record Entry(String commit, String writer, String key, MessageVolume room) {
    boolean hasKey(String other) {
      return !key.equals(NO_KEY)
          && !other.equals(NO_KEY)
          && (key.equals(other) || key.equals(ANY) || other.equals(ANY));
    }

    boolean isOrderedWith(Entry other) {
      return writer.equals(other.writer) || hasKey(other.key);
    }

    CommitId id() {
      return CommitId.parse(commit).orElseThrow();
    }
  }

  /**
   * @param column null if nothing is reserved
   */
  public SendReservations(String column) {
    if (column != null) {
      for (String entry : column.split(";", -1)) {
        String[] fields = entry.split(" ", -1);
        entries.add(
            new Entry(
                fields[0],
                fields[1],
                fields[2],
                new MessageVolume(Long.parseLong(fields[3]), Long.parseLong(fields[4]))));
      }
    }
  }

  /** Returns the refusal of a change that the reservations of a resource do not allow. */
  public static RestanteException conflict(ResourceKind kind) {
    return new RestanteException(
        ErrorCode.CONFLICT,
        "The transaction of an application is sending to this %s. Try again. If this lasts, see GET /admin/commits."
            .formatted(kind.label()));
  }

  public boolean isEmpty() {
    return entries.isEmpty();
  }

  public MessageVolume all() {
    return sum(entry -> true);
  }

  public MessageVolume ofKey(String key) {
    String hash = hash(key);
    return sum(entry -> entry.hasKey(hash));
  }

  /** Returns a size that no reserved message exceeds. */
  public long largest() {
    return entries.stream().mapToLong(entry -> entry.room().bytes()).max().orElse(0);
  }

  /**
   * Adds a send of the commit that is being prepared.
   *
   * @param writer the commits of one writer finish in their order
   * @param key so do the commits with one key. Null if the send has none
   * @throws RestanteException OVERLOADED if the resource has too many prepared commits
   */
  public void add(CommitId id, String writer, String key, int bytes) {
    String commit = id.text();
    String hash = key == null ? NO_KEY : hash(key);
    MessageVolume room = new MessageVolume(1, bytes);
    int keys = 0;
    for (int i = entries.size() - 1; i >= 0 && entries.get(i).commit().equals(commit); i--) {
      Entry own = entries.get(i);
      if (own.key().equals(hash) || own.key().equals(ANY)) {
        entries.set(i, new Entry(commit, own.writer(), own.key(), own.room().plus(room)));
        return;
      }
      keys++;
    }
    Entry next = new Entry(commit, hash(writer), keys < MAX_KEYS_PER_COMMIT ? hash : ANY, room);
    if (entries.size() >= MAX_ENTRIES
        || entries.stream().filter(next::isOrderedWith).map(Entry::commit).distinct().count()
            >= MAX_ORDERED_COMMITS) {
      throw new RestanteException(
          ErrorCode.OVERLOADED,
          "Too many commits are prepared for this resource. Nothing was changed. If this lasts, see GET /admin/commits.",
          Duration.ofSeconds(1));
    }
    entries.add(next);
  }

  public void remove(CommitId id) {
    String commit = id.text();
    entries.removeIf(entry -> entry.commit().equals(commit));
  }

  /** Returns the last of the commits that must end before a commit may finish. */
  public Optional<CommitId> before(CommitId id) {
    String commit = id.text();
    List<Entry> own = entries.stream().filter(entry -> entry.commit().equals(commit)).toList();
    return entries.stream()
        .takeWhile(entry -> !entry.commit().equals(commit))
        .filter(earlier -> own.stream().anyMatch(earlier::isOrderedWith))
        .reduce((first, second) -> second)
        .map(Entry::id);
  }

  Map<CommitId, MessageVolume> byCommit() {
    return entries.stream().collect(Collectors.toMap(Entry::id, Entry::room, MessageVolume::plus));
  }

  /**
   * Makes the entries match the rows. A restored entry is in no order with the others, because a
   * guessed order could contradict that of another resource.
   */
  void repair(Map<CommitId, MessageVolume> ofRows) {
    Map<CommitId, MessageVolume> noted = byCommit();
    entries.removeIf(entry -> !noted.get(entry.id()).equals(ofRows.get(entry.id())));
    ofRows.forEach(
        (id, room) -> {
          if (!room.equals(noted.get(id))) {
            entries.add(new Entry(id.text(), hash(id.text()), NO_KEY, room));
          }
        });
  }

  String column() {
    return isEmpty()
        ? null
        : entries.stream()
            .map(
                entry ->
                    entry.commit()
                        + ' '
                        + entry.writer()
                        + ' '
                        + entry.key()
                        + ' '
                        + entry.room().messages()
                        + ' '
                        + entry.room().bytes())
            .collect(Collectors.joining(";"));
  }

  private MessageVolume sum(Predicate<Entry> counts) {
    MessageVolume sum = MessageVolume.NONE;
    for (Entry entry : entries) {
      sum = counts.test(entry) ? sum.plus(entry.room()) : sum;
    }
    return sum;
  }

  private static String hash(String text) {
    CRC32 hash = new CRC32();
    hash.update(text.getBytes(StandardCharsets.UTF_8));
    return Long.toString(hash.getValue(), Character.MAX_RADIX);
  }
}
