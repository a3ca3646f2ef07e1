package io.restante.engine.prepared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.engine.resource.MessageVolume;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SendReservationsTest {
  private final SendReservations reservations = new SendReservations(null);

  @Test
  void columnKeepsItsFormat() {
    reservations.add(new CommitId(1_798_714_800_000L, -2), "a", "a", 10);
    reservations.add(id(2), "a", null, 5);
    reservations.add(id(2), "a", null, 6);

    String column =
        "01798714800000fffffffffffffffe 1skjwar 1skjwar 1 10;000000000000020000000000000000 1skjwar - 2 11";
    assertThat(reservations.column()).isEqualTo(column);
    assertThat(new SendReservations(column).all()).isEqualTo(new MessageVolume(3, 21));
    assertThat(new SendReservations(column).ofKey("a")).isEqualTo(new MessageVolume(1, 10));
  }

  @Test
  void commitWaitsOnlyForItsWriterAndItsKeys() {
    reservations.add(id(1), "one", "a", 1);
    reservations.add(id(2), "two", null, 1);
    reservations.add(id(3), "three", null, 1);
    reservations.add(id(4), "four", "a", 1);
    reservations.add(id(5), "two", "b", 1);

    assertThat(IntStream.rangeClosed(1, 5).mapToObj(i -> reservations.before(id(i)).orElse(null)))
        .containsExactly(null, null, null, id(1), id(2));
  }

  @Test
  void commitWithManyKeysHasFewEntriesAndPrecedesEachKey() {
    IntStream.range(0, 5_000).forEach(i -> reservations.add(id(1), "one", "key" + i, 1));
    reservations.add(id(2), "two", "key4999", 1);

    assertThat(reservations.column()).hasSizeLessThan(1_000);
    assertThat(reservations.all().messages()).isEqualTo(5_001);
    assertThat(reservations.before(id(2))).contains(id(1));
  }

  @Test
  void mostEntriesFitTheColumn() {
    IntStream.range(0, SendReservations.MAX_ENTRIES)
        .forEach(i -> reservations.add(id(i), "w" + i, "k" + i, 64 << 20));

    assertThat(reservations.column().length() + 5 * SendReservations.MAX_ENTRIES)
        .isLessThan(65_536);
    assertThatThrownBy(() -> reservations.add(id(5_000), "a", "a", 1))
        .hasMessageContaining("Too many commits");
  }

  @Test
  void blockedKeyLeavesEntriesForOthers() {
    IntStream.range(0, SendReservations.MAX_ORDERED_COMMITS)
        .forEach(i -> reservations.add(id(i), "w" + i, "a", 1));

    assertThatThrownBy(() -> reservations.add(id(5_000), "w", "a", 1))
        .hasMessageContaining("Too many commits");
    reservations.add(id(5_000), "w", "b", 1);
  }

  private static CommitId id(int millis) {
    return new CommitId(millis, 0);
  }
}
