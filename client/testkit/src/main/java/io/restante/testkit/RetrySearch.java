package io.restante.testkit;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Tries every order of events for one message that Alice retries and Bob decides late. Bob may
 * reject a copy, and the server may be restored once. The search shows why a receiver needs the
 * outcome of each envelope, and not only a position.
 */
public final class RetrySearch {
  /** The greatest number of copies that Alice sends. */
  public static final int MAX_COPIES = 4;

  /** What Bob's client remembers, and does with it. */
  public enum Receiver {
    /** Reads after its position, and keeps all copies until the decision. */
    POSITION,
    /** Also acknowledges all envelopes below its position, unless they wait for the decision. */
    ACKNOWLEDGES_BELOW_POSITION,
    /** Records each outcome, reads from the start, and acknowledges older copies silently. */
    OUTCOMES
  }

  /** A state that must not be reached. All but the last count only while Bob has nothing to do. */
  public enum Fault {
    /** The server has several copies that wait for the same decision. */
    COPIES_PILE_UP,
    /** The server has a copy that Bob has acknowledged. */
    ACKNOWLEDGED_COPY_STAYS,
    /** The server has a copy that Bob has never read. */
    COPY_IS_SKIPPED,
    /** Alice has an acknowledgement, and ends her retries, although Bob has not decided. */
    EARLY_ACKNOWLEDGEMENT
  }

  private enum Outcome {
    REJECTED,
    WAITING,
    SUPERSEDED,
    FINALIZED
  }

  private record Copy(int id, int sequence) {}

  private record Server(List<Copy> mailbox, int lastSequence) {
    Server with(int id) {
      Copy copy = new Copy(id, lastSequence + 1);
      return new Server(Stream.concat(mailbox.stream(), Stream.of(copy)).toList(), copy.sequence());
    }

    Server without(Copy copy) {
      return new Server(mailbox.stream().filter(each -> !each.equals(copy)).toList(), lastSequence);
    }
  }

  /**
   * @param outcomes what has happened to each copy. Only {@link Receiver#OUTCOMES} knows all of it
   */
  private record Bob(Map<Integer, Outcome> outcomes, int position, boolean hasDecided) {
    Bob with(Copy copy, Outcome outcome) {
      Map<Integer, Outcome> changed = new HashMap<>(outcomes);
      changed.put(copy.id(), outcome);
      return new Bob(changed, Math.max(position, copy.sequence()), hasDecided);
    }

    Bob superseding() {
      Map<Integer, Outcome> changed = new HashMap<>(outcomes);
      changed.replaceAll(
          (id, outcome) -> outcome == Outcome.WAITING ? Outcome.SUPERSEDED : outcome);
      return new Bob(changed, position, hasDecided);
    }
  }

  private record Alice(int sent, boolean isAcknowledged) {}

  /**
   * @param backup null before the backup
   */
  private record State(Alice alice, Bob bob, Server server, Server backup, boolean wasRestored) {
    State with(Alice newAlice, Bob newBob, Server newServer) {
      return new State(newAlice, newBob, newServer, backup, wasRestored);
    }
  }

  private final Receiver receiver;
  private final int copies;
  private final Map<Fault, List<String>> faults = new EnumMap<>(Fault.class);
  private final ShortestWays<State> ways =
      new ShortestWays<>(
          new State(
              new Alice(0, false),
              new Bob(Map.of(), 0, false),
              new Server(List.of(), 0),
              null,
              false));

  private RetrySearch(Receiver receiver, int copies) {
    this.receiver = receiver;
    this.copies = copies;
  }

  /** Returns the shortest way to each fault that can happen with 1 to 4 copies. */
  public static Map<Fault, List<String>> run(Receiver receiver, int copies) {
    if (copies < 1 || copies > MAX_COPIES) {
      throw new IllegalArgumentException("copies must be 1 to " + MAX_COPIES + ".");
    }
    return new RetrySearch(receiver, copies).search();
  }

  private Map<Fault, List<String>> search() {
    for (State state = ways.next(); state != null; state = ways.next()) {
      boolean canRead = tryRead(state);
      boolean canAcknowledge = tryAcknowledgements(state);
      tryOthers(state);
      if (state.alice().isAcknowledged() && !state.bob().hasDecided()) {
        faults.putIfAbsent(Fault.EARLY_ACKNOWLEDGEMENT, ways.wayTo(state));
      }
      if (!canRead && !canAcknowledge) {
        checkMailbox(state);
      }
    }
    return faults;
  }

  private void checkMailbox(State state) {
    List<Outcome> stored =
        state.server().mailbox().stream()
            .map(copy -> state.bob().outcomes().get(copy.id()))
            .toList();
    if (stored.stream()
            .filter(each -> each == Outcome.WAITING || each == Outcome.SUPERSEDED)
            .count()
        > 1) {
      faults.putIfAbsent(Fault.COPIES_PILE_UP, ways.wayTo(state));
    }
    if (stored.contains(Outcome.FINALIZED)) {
      faults.putIfAbsent(Fault.ACKNOWLEDGED_COPY_STAYS, ways.wayTo(state));
    }
    if (stored.contains(null)) {
      faults.putIfAbsent(Fault.COPY_IS_SKIPPED, ways.wayTo(state));
    }
  }

  /** Returns true if Bob has a copy to read. */
  private boolean tryRead(State state) {
    Bob bob = state.bob();
    for (Copy copy : state.server().mailbox()) {
      boolean isNew =
          receiver == Receiver.OUTCOMES
              ? !bob.outcomes().containsKey(copy.id())
              : copy.sequence() > bob.position();
      if (isNew) {
        Bob before = receiver == Receiver.OUTCOMES && !bob.hasDecided() ? bob.superseding() : bob;
        reach(state, "Bob decrypts copy " + copy.id() + ".", before.with(copy, Outcome.WAITING));
        reach(state, "Bob rejects copy " + copy.id() + ".", bob.with(copy, Outcome.REJECTED));
        return true;
      }
    }
    return false;
  }

  /** Returns true if Bob has a copy to acknowledge. */
  private boolean tryAcknowledgements(State state) {
    boolean hasWork = false;
    for (Copy copy : state.server().mailbox()) {
      Outcome outcome = state.bob().outcomes().get(copy.id());
      Server rest = state.server().without(copy);
      if (outcome == Outcome.SUPERSEDED) {
        ways.reach(
            state,
            "Bob acknowledges copy " + copy.id() + " silently.",
            state.with(state.alice(), state.bob(), rest));
        hasWork = true;
      } else if (isDue(state.bob(), copy, outcome)) {
        ways.reach(
            state,
            "Bob acknowledges copy " + copy.id() + ".",
            state.with(
                new Alice(state.alice().sent(), true),
                state.bob().with(copy, Outcome.FINALIZED),
                rest));
        hasWork = true;
      }
    }
    return hasWork;
  }

  private boolean isDue(Bob bob, Copy copy, Outcome outcome) {
    if (outcome == Outcome.WAITING) {
      return bob.hasDecided();
    }
    return switch (receiver) {
      case POSITION -> false;
      case ACKNOWLEDGES_BELOW_POSITION -> copy.sequence() <= bob.position();
      case OUTCOMES -> outcome == Outcome.FINALIZED;
    };
  }

  private void tryOthers(State state) {
    Alice alice = state.alice();
    Bob bob = state.bob();
    if (!alice.isAcknowledged() && alice.sent() < copies) {
      int id = alice.sent() + 1;
      ways.reach(
          state,
          "Alice sends copy " + id + ".",
          state.with(new Alice(id, false), bob, state.server().with(id)));
    }
    if (!bob.hasDecided() && bob.outcomes().containsValue(Outcome.WAITING)) {
      reach(state, "Bob decides.", new Bob(bob.outcomes(), bob.position(), true));
    }
    if (state.backup() == null) {
      ways.reach(
          state,
          "The server is backed up.",
          new State(alice, bob, state.server(), state.server(), false));
    } else if (!state.wasRestored()) {
      ways.reach(
          state,
          "The server is restored.",
          new State(alice, bob, state.backup(), state.backup(), true));
    }
  }

  private void reach(State from, String event, Bob bob) {
    ways.reach(from, event, from.with(from.alice(), bob, from.server()));
  }
}
