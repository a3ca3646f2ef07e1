package io.restante.artemis;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a run, which the client keeps between its requests.
 *
 * @param checked the number of messages that a dry run has passed
 * @param messages the number of messages that the target would have got in a dry run
 * @param bytes the size of these messages
 * @param failed the core ids of the messages that the run has skipped
 */
record MoveCursor(long checked, long messages, long bytes, Set<Long> failed) {

  static final MoveCursor START = new MoveCursor(0, 0, 0, Set.of());

  static MoveCursor parse(String text) {
    List<Long> all = Stream.of(text.split(",", -1)).map(Long::valueOf).toList();
    return new MoveCursor(
        all.get(0), all.get(1), all.get(2), Set.copyOf(all.subList(3, all.size())));
  }

  String text() {
    return Stream.concat(Stream.of(checked, messages, bytes), failed.stream())
        .map(Object::toString)
        .collect(Collectors.joining(","));
  }
}
