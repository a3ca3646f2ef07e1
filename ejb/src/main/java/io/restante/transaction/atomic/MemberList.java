package io.restante.transaction.atomic;

import io.restante.engine.command.ItemsCommand;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.platform.list.ListChunks;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Checks and executes one list of members of an atomic command, such as its messages or its
 * acknowledgements.
 *
 * @param name the field of the request
 * @param parts one command for many members, or one for each. A part may be refused before the
 *     transaction
 */
record MemberList<T>(String name, List<RequestDecision<ItemsCommand<T>>> parts) {
  private static final int BATCH_SIZE = 100;

  /** Returns a list with one command for each member. */
  static <M, T> MemberList<T> ofEach(
      String name, List<RequestDecision<M>> members, Function<M, ItemsCommand<T>> command) {
    return new MemberList<>(name, members.stream().map(member -> member.then(command)).toList());
  }

  /** Returns a list with the command of a batch route for each 100 members. */
  static <M, T> MemberList<T> ofBatch(
      String name, List<M> members, Function<List<M>, ItemsCommand<T>> command) {
    return new MemberList<>(
        name,
        ListChunks.of(members, BATCH_SIZE).stream().map(command).map(RequestDecision::of).toList());
  }

  Stream<ItemsCommand<T>> commands() {
    return parts.stream().map(RequestDecision::result);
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
      Function<ItemsCommand<T>, List<RequestDecision<T>>> step,
      List<AtomicResult.Refusal> refusals) {
    List<T> results = new ArrayList<>();
    for (RequestDecision<ItemsCommand<T>> part : parts) {
      RequestDecision<List<RequestDecision<T>>> whole = part.then(step);
      List<RequestDecision<T>> members =
          whole.refusal() == null
              ? whole.result()
              : List.of(RequestDecision.refused(whole.refusal()));
      for (RequestDecision<T> member : members) {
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
