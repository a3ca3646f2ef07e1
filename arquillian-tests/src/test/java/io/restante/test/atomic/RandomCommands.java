package io.restante.test.atomic;

import io.restante.test.atomic.ModelCommand.Change;
import io.restante.test.atomic.ModelCommand.Kind;
import io.restante.test.atomic.ModelCommand.Lease;
import io.restante.test.atomic.ModelCommand.Output;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Makes random atomic commands. Most members fit the present state, so that many commands commit.
 */
record RandomCommands(Random random, ModelWorkspace model, List<Lease> allLeases) {
  static final List<String> KEYS = List.of("a", "b", "c", "d", "e", "f");

  /** Returns a command with at least one member or an inbox. */
  ModelCommand command(String inbox) {
    List<Change> records = some(() -> any(KEYS)).map(this::change).toList();
    List<Output> outputs = Stream.of(Kind.values()).flatMap(this::outputs).toList();
    ModelCommand command = new ModelCommand(acks(), records, outputs, inbox);
    return command.isEmpty() ? command(inbox) : command;
  }

  List<Lease> acks() {
    return model.leases().isEmpty()
        ? List.of()
        : some(() -> any(rarely() ? allLeases : model.leases())).toList();
  }

  private Change change(String key) {
    long revision = rarely() ? random.nextInt(3) : model.record(key).revision();
    int value = random.nextInt(1_000);
    return new Change(
        key,
        switch (random.nextInt(7)) {
          case 0 -> Map.of("ifRevision", revision);
          case 1 -> Map.of("delete", true);
          case 2 -> Map.of("delete", true, "ifRevision", revision);
          case 3, 4 -> Map.of("value", value);
          default -> Map.of("value", value, "ifRevision", revision);
        });
  }

  /**
   * The ids are near the latest ones. So some are in use, and those of refused commands come again.
   */
  private Stream<Output> outputs(Kind kind) {
    return some(() -> "id-" + (2 * model.ids(kind).size() + random.nextInt(8)))
        .map(id -> new Output(kind, id, random.nextInt(5) == 0 ? 1 : 0));
  }

  private <T> Stream<T> some(Supplier<T> member) {
    return Stream.generate(member).limit(random.nextInt(3)).distinct();
  }

  <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private boolean rarely() {
    return random.nextInt(10) == 0;
  }
}
