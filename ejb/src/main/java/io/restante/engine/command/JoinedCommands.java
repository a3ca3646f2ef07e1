package io.restante.engine.command;

import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.resource.ResourceId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Commands of a caller's transaction that share one unit of work, and so their statements. They run
 * in the order in which they were added. Each must throw its refusal.
 */
final class JoinedCommands implements Command<Void> {

  private static final int MAX_UNITS = 100;
  private static final long MAX_BYTES = 8 << 20;

  private final List<Command<?>> commands = new ArrayList<>();
  private RequestSize size = RequestSize.NONE;

  /** Adds a command to a list. It joins the last one if that has room. */
  static void join(List<Command<?>> commands, Command<?> command) {
    if (commands.isEmpty()
        || !(commands.get(commands.size() - 1) instanceof JoinedCommands last)
        || last.isFull()) {
      commands.add(new JoinedCommands());
    }
    ((JoinedCommands) commands.get(commands.size() - 1)).add(command);
  }

  private boolean isFull() {
    return size.units() >= MAX_UNITS || size.bytes() >= MAX_BYTES;
  }

  private void add(Command<?> command) {
    commands.add(command);
    size = size.plus(command.size());
  }

  @Override
  public Collection<ResourceId> resources() {
    return commands.stream().flatMap(command -> command.resources().stream()).toList();
  }

  @Override
  public void declare(UnitOfWork work) {
    commands.forEach(command -> command.declare(work));
  }

  @Override
  public Optional<Command<Void>> rebuilt(UnitOfWork work) {
    JoinedCommands current = new JoinedCommands();
    boolean hasChanged = false;
    for (Command<?> command : commands) {
      Optional<? extends Command<?>> rebuilt = command.rebuilt(work);
      hasChanged |= rebuilt.isPresent();
      current.add(rebuilt.isPresent() ? rebuilt.get() : command);
    }
    return hasChanged ? Optional.of(current) : Optional.empty();
  }

  @Override
  public Void execute(UnitOfWork work) {
    commands.forEach(command -> command.execute(work));
    return null;
  }
}
