package io.restante.ctl.definition;

import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.terminal.Terminal;
import io.restante.ctl.terminal.Texts;
import java.util.ArrayList;
import java.util.List;

/** The changes that make a server match a file, in the order in which they are made. */
public final class Plan {
  private final Definitions file;
  private final List<Change> changes = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private int unpruned;

  Plan(Definitions file, Snapshot server, boolean prune) {
    this.file = file;
    Validation.check(file, server);
    file.all().forEach(wanted -> compare(wanted, server, prune));
    Pruning pruning = new Pruning(file, server);
    if (prune) {
      changes.addAll(pruning.deletions());
    } else {
      unpruned += pruning.extras().size();
    }
    if (unpruned > 0 && file.source() != null) {
      notes.add(
          "The server has %s that the file lacks. See: diff --prune"
              .formatted(Texts.count(unpruned, "definition")));
    }
  }

  /**
   * Reads the server and checks the whole file. Changes nothing.
   *
   * @throws Failure with the line of each error
   */
  public static Plan of(Definitions file, Api api, Terminal terminal, boolean prune) {
    Plan plan = new Plan(file, new Installation(api, terminal).around(file, prune), prune);
    ScheduleTrial.run(plan, api, terminal);
    return plan;
  }

  public boolean isEmpty() {
    return changes.isEmpty();
  }

  /** Returns true if the plan only creates things. */
  public boolean onlyCreates() {
    return changes.stream().allMatch(change -> change.present() == null);
  }

  /** Returns what the plan leaves as it is, although the file lacks it. */
  public List<String> notes() {
    return notes;
  }

  public List<String> lines() {
    return changes.stream().flatMap(change -> change.lines().stream()).toList();
  }

  public JsonObject toJson() {
    return JsonObject.of("changes", changes.stream().map(Change::toJson).toList());
  }

  Definitions file() {
    return file;
  }

  List<Change> changes() {
    return changes;
  }

  private void compare(Definition wanted, Snapshot server, boolean prune) {
    Present present = server.get(wanted.address());
    List<Difference> differences = Comparison.of(wanted, present, false);
    if (present != null && wanted.address().kind() == Kind.PRINCIPAL) {
      List<Difference> withRemovals = Comparison.of(wanted, present, true);
      if (server.isCaller(present)) {
        differences = keepingAccess(present, withRemovals);
      } else if (prune) {
        differences = withRemovals;
      } else {
        unpruned += withRemovals.size() - differences.size();
      }
    }
    if (present == null || !differences.isEmpty() || present.isDisabled()) {
      Change change = new Change(wanted, present, differences, null);
      changes.add(new Change(wanted, present, differences, Obstacles.ofChange(change)));
    }
  }

  /** The caller may have signed in with its subject, so a new subject could lock it out too. */
  private List<Difference> keepingAccess(Present caller, List<Difference> all) {
    List<Difference> harmless =
        all.stream().filter(d -> d.from() == null || d.field().equals("kind")).toList();
    if (harmless.size() < all.size()) {
      notes.add(caller.address() + " is your own, so it keeps its grants and its subject.");
    }
    return harmless;
  }
}
