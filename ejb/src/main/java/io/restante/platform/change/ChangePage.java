package io.restante.platform.change;

import java.util.List;
import java.util.Optional;

/**
 * One read of the change log. All components are of the same snapshot.
 *
 * @param serverRun differs after each start of the database server
 * @param isOn the state of the {@link NotificationSwitch}
 * @param end the position of the last change
 * @param rows the last row that the reader knew, and all later ones, as far as they exist
 */
public record ChangePage(long serverRun, boolean isOn, Position end, List<Row> rows) {
  /** The number of a change, and the random stamp of its transaction. */
  public record Position(long number, long stamp) {
    /** The position of a log that has never had a row. */
    static final Position START = new Position(0, 0);

    /** No page continues this position. */
    static final Position UNKNOWN = new Position(Long.MAX_VALUE, 0);
  }

  /** A change in the log. */
  public record Row(Position position, Change change) {}

  /** Returns the changes after a position, or nothing if some of them may be missing. */
  Optional<List<Change>> after(Position known) {
    boolean continues =
        known.equals(end)
            || known.equals(Position.START)
            || rows.stream().anyMatch(row -> row.position().equals(known));
    List<Change> later =
        rows.stream()
            .filter(row -> row.position().number() > known.number())
            .map(Row::change)
            .toList();
    return continues && later.size() == end.number() - known.number()
        ? Optional.of(later)
        : Optional.empty();
  }
}
