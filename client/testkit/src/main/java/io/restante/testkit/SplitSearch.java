package io.restante.testkit;

import io.restante.testkit.ModelSession.Header;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Tries every order of events between Alice and Bob, who follow the {@link ModelProtocol}. A
 * <b>split</b> is a state in which no message is on its way, and neither side can decrypt the
 * other's next message.
 *
 * <p>The search is breadth-first, so the first split that it finds has the shortest way.
 */
public final class SplitSearch {
  /** The greatest number of messages that each side sends. */
  public static final int MAX_MESSAGES = 4;

  /** Alice begins at most twice and Bob once, so three numbers give every ranking. */
  private static final int INITIATIONS = 3;

  /** The events that can happen, apart from sends and receives. */
  public enum Scenario {
    /** Both sides can begin a session. */
    BOTH_BEGIN,
    /** Only Alice can begin a session, and she can lose it once. */
    ONE_BEGINS_AND_LOSES_SESSION,
    /** Both sides can begin a session, and Alice can lose hers once. */
    BOTH_BEGIN_AND_ONE_LOSES_SESSION
  }

  /** The order in which a side receives the messages of the other. */
  public enum Order {
    AS_SENT,
    ANY
  }

  /**
   * The result of a search. Its text has the shortest way, with one event in each line.
   *
   * @param ends the number of different states in which no message is on its way
   * @param splits the number of ends that are splits
   * @param shortestWay the events that lead to a split. It is empty if there is no split
   */
  public record Report(int ends, int splits, List<String> shortestWay) {
    @Override
    public String toString() {
      StringBuilder text = new StringBuilder(splits + " of " + ends + " ends are splits.\n");
      for (int i = 0; i < shortestWay.size(); i++) {
        text.append(i + 1).append(". ").append(shortestWay.get(i)).append('\n');
      }
      return text.toString();
    }
  }

  private record State(Side alice, Side bob, boolean canLose) {
    State with(Side changed) {
      return isAlice(changed)
          ? new State(changed, bob, canLose)
          : new State(alice, changed, canLose);
    }

    boolean isAlice(Side side) {
      return side.name().equals(alice.name());
    }

    boolean isEnd() {
      return alice.mailbox().isEmpty() && bob.mailbox().isEmpty();
    }
  }

  private final Scenario scenario;
  private final Order order;
  private final ShortestWays<State> ways;

  private SplitSearch(Scenario scenario, Order order, State start) {
    this.ways = new ShortestWays<>(start);
    this.scenario = scenario;
    this.order = order;
  }

  /** Searches all states in which each side has sent at most {@code messages} messages, 1 to 4. */
  public static Report run(Scenario scenario, Order order, int messages) {
    if (messages < 1 || messages > MAX_MESSAGES) {
      throw new IllegalArgumentException("messages must be 1 to " + MAX_MESSAGES + ".");
    }
    Side alice = new Side("Alice", ModelSession.NONE, messages, List.of());
    Side bob = new Side("Bob", ModelSession.NONE, messages, List.of());
    return new SplitSearch(scenario, order, new State(alice, bob, scenario != Scenario.BOTH_BEGIN))
        .search();
  }

  private Report search() {
    List<State> ends = new ArrayList<>();
    for (State state = ways.next(); state != null; state = ways.next()) {
      if (state.isEnd()) {
        ends.add(state);
      }
      trySends(state, state.alice(), state.bob());
      trySends(state, state.bob(), state.alice());
      tryReceives(state, state.alice());
      tryReceives(state, state.bob());
      tryLoss(state);
    }
    List<State> splits =
        ends.stream()
            .filter(end -> end.alice().session().isSplitFrom(end.bob().session()))
            .toList();
    return new Report(
        ends.size(), splits.size(), splits.isEmpty() ? List.of() : ways.wayTo(splits.get(0)));
  }

  private void trySends(State state, Side sender, Side recipient) {
    if (sender.unsent() == 0) {
      return;
    }
    if (sender.session().exists()) {
      send(state, sender, recipient);
    } else if (state.isAlice(sender) || scenario != Scenario.ONE_BEGINS_AND_LOSES_SESSION) {
      IntStream.rangeClosed(1, INITIATIONS)
          .filter(number -> !sender.knows(number) && !recipient.knows(number))
          .forEach(number -> send(state, sender.with(sender.session().begin(number)), recipient));
    }
  }

  private void send(State state, Side sender, Side recipient) {
    Header message = sender.session().header();
    ways.reach(
        state,
        sender.name() + " sends " + message + ".",
        state.with(sender.afterSend()).with(recipient.afterArrival(message)));
  }

  private void tryReceives(State state, Side side) {
    int choices = Math.min(side.mailbox().size(), order == Order.ANY ? MAX_MESSAGES : 1);
    for (int index = 0; index < choices; index++) {
      Header message = side.mailbox().get(index);
      String event =
          "%s receives %s%s and %s."
              .formatted(
                  side.name(),
                  message,
                  index == 0 ? "" : " out of order",
                  side.session().outcomeOf(message).description);
      ways.reach(state, event, state.with(side.afterReceive(index)));
    }
  }

  private void tryLoss(State state) {
    Side alice = state.alice();
    if (state.canLose() && alice.session().exists()) {
      ways.reach(
          state,
          "Alice loses her session.",
          new State(alice.with(alice.session().lose()), state.bob(), false));
    }
  }
}
