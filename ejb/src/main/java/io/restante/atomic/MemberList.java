package io.restante.atomic;

import io.restante.command.ItemsCommand;
import io.restante.command.UnitOfWork;
import io.restante.list.Parts;
import io.restante.pipeline.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One list of an atomic command.
 *
 * @param name the field of the request
 * @param parts one command for many members, or one for each. A part may be refused before the
 *     transaction
 */
record MemberList<T>(String name, List<Decision<ItemsCommand<T>>> parts) {
  private static final int BATCH = 100;

  /** Returns a list with one command for each member. */
  static <M, T> MemberList<T> ofEach(
      String name, List<Decision<M>> members, Function<M, ItemsCommand<T>> command) {
    return new MemberList<>(name, members.stream().map(member -> member.then(command)).toList());
  }

  /** Returns a list with the command of a batch route for each 100 members. */
  static <M, T> MemberList<T> ofBatch(
      String name, List<M> members, Function<List<M>, ItemsCommand<T>> command) {
    return new MemberList<>(
        name, Parts.of(members, BATCH).stream().map(command).map(Decision::of).toList());
  }

  Stream<ItemsCommand<T>> commands() {
    return parts.stream().map(Decision::result);
  }

  /** Adds the refusals that were clear before the transaction. */
  void check(List<AtomicResult.Refusal> refusals) {
    decide(ItemsCommand::refusals, refusals);
  }

  /**
   * Executes all members, also those after a refused one. Adds the refusals, and returns the
   * results.
   */
  List<T> execute(UnitOfWork work, List<AtomicResult.Refusal> refusals) {
    return decide(command -> command.execute(work), refusals);
  }

  private List<T> decide(
      Function<ItemsCommand<T>, List<Decision<T>>> step, List<AtomicResult.Refusal> refusals) {
    List<T> results = new ArrayList<>();
    for (Decision<ItemsCommand<T>> part : parts) {
      Decision<List<Decision<T>>> whole = part.then(step);
      List<Decision<T>> members =
          whole.refusal() == null ? whole.result() : List.of(Decision.refused(whole.refusal()));
      for (Decision<T> member : members) {
        if (member.refusal() != null) {
          refusals.add(
              new AtomicResult.Refusal(name + "[" + results.size() + "]", member.refusal()));
        }
        results.add(member.result());
      }
    }
    return results;
  }
}
