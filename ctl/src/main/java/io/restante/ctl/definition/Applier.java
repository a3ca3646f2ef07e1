package io.restante.ctl.definition;

import io.restante.client.error.RestanteClientException;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Terminal;
import io.restante.ctl.terminal.Texts;
import io.restante.error.ErrorCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Makes the changes of a plan, and reports them in its order. A refused change does not stop the
 * others, unless its resource has changed since the plan.
 *
 * <p>Creations that do not depend on each other run concurrently ({@link ConcurrentChanges}). Only
 * the calling thread records their results.
 */
public final class Applier {
  /** A read of these kinds shows all that a definition has. */
  private static final Set<Kind> FULLY_SHOWN =
      Set.of(
          Kind.QUEUE,
          Kind.MAILBOX,
          Kind.TOPIC,
          Kind.GROUP,
          Kind.COLLECTION,
          Kind.FORWARD,
          Kind.MAILBOX_FORWARD);

  private final Plan plan;
  private final Api api;
  private final Terminal terminal;
  private final Map<Address, String> errors = new LinkedHashMap<>();
  private final Set<Address> done = new HashSet<>();
  private boolean hasOutage;

  /** Set after an outage or a conflict. No further change starts, and those in flight end. */
  private volatile boolean isStopped;

  /** The result of one change. It has a refusal if it was started, but not made. */
  private record Attempt(boolean isStarted, RestanteClientException refusal) {}

  public Applier(Plan plan, Api api, Terminal terminal) {
    this.plan = plan;
    this.api = api;
    this.terminal = terminal;
  }

  /**
   * Makes the changes of one definition from the command line.
   *
   * @throws Failure if one is not made
   */
  public static void makeAll(Plan plan, Api api, Terminal terminal) {
    plan.notes().forEach(terminal::note);
    Applier applier = new Applier(plan, api, terminal);
    applier.run(line -> {});
    if (applier.exitCode() != ExitCode.OK) {
      boolean refused = applier.exitCode() == ExitCode.PARTLY;
      throw new Failure(refused ? ExitCode.REFUSED : applier.exitCode(), applier.problems());
    }
  }

  /** Makes all changes that are possible, and passes the lines of each one that was made. */
  public void run(Consumer<String> report) {
    List<Change> possible = plan.changes().stream().filter(c -> c.obstacle() == null).toList();
    List<Change> writes = possible.stream().filter(change -> change.wanted() != null).toList();
    make(writes, report);
    // A change can need a later one: a topic keeps a filter header until its groups have dropped
    // it.
    if (!done.isEmpty()) {
      make(writes.stream().filter(change -> errors.containsKey(change.address())).toList(), report);
    }
    // A thing that was to replace a deleted one may be among the refused.
    if (errors.isEmpty()) {
      make(possible.stream().filter(change -> change.wanted() == null).toList(), report);
    }
  }

  /** Returns a line for each change that was not made. */
  public List<String> problems() {
    List<String> lines = new ArrayList<>();
    for (Change change : plan.changes()) {
      String why = errors.getOrDefault(change.address(), change.obstacle());
      if (why != null) {
        String field = why.replaceFirst("^[A-Z_0-9]+: ", "");
        String place =
            change.wanted() == null
                ? ""
                : FileErrors.place(plan.file().source(), change.wanted().lineOf(field));
        lines.add("%sCannot %s %s. %s".formatted(place, change.action(), change.address(), why));
      }
    }
    return lines;
  }

  public String summary() {
    int all = plan.changes().size();
    return done.size() == all
        ? "Made " + Texts.count(all, "change") + "."
        : "Made %s of %s. Remove the causes, and apply the file again."
            .formatted(done.size(), Texts.count(all, "change"));
  }

  public ExitCode exitCode() {
    if (done.size() == plan.changes().size()) {
      return ExitCode.OK;
    }
    return hasOutage && done.isEmpty() ? ExitCode.UNREACHABLE : ExitCode.PARTLY;
  }

  public JsonObject toJson() {
    return JsonObject.of(
        "changes",
        plan.changes().stream()
            .map(
                change ->
                    change
                        .toJson()
                        .with("done", done.contains(change.address()))
                        .with("error", errors.get(change.address())))
            .toList());
  }

  private void make(List<Change> changes, Consumer<String> report) {
    for (List<Change> together : ConcurrentChanges.of(changes)) {
      boolean isAlone = together.size() == 1;
      api.concurrently(
          together, this::attempt, (change, attempt) -> record(change, attempt, isAlone, report));
    }
  }

  private Attempt attempt(Change change) {
    if (isStopped) {
      return new Attempt(false, null);
    }
    try {
      makeUnlessMade(change);
      return new Attempt(true, null);
    } catch (RestanteClientException refused) {
      if (refused.code() == ErrorCode.REVISION_CONFLICT || isOutage(refused)) {
        isStopped = true;
      }
      return new Attempt(true, refused);
    }
  }

  private boolean isOutage(RestanteClientException refused) {
    return api.explain(refused).exitCode() == ExitCode.UNREACHABLE;
  }

  private void record(Change change, Attempt attempt, boolean isAlone, Consumer<String> report) {
    if (!attempt.isStarted()) {
      return;
    }
    RestanteClientException refused = attempt.refusal();
    if (refused != null) {
      errors.put(
          change.address(),
          refused.code() == ErrorCode.REVISION_CONFLICT
              ? "REVISION_CONFLICT: It has changed since the plan, so no further change was %s."
                  .formatted(isAlone ? "made" : "started")
              : api.explain(refused).getMessage());
      hasOutage |= isOutage(refused);
      return;
    }
    errors.remove(change.address());
    done.add(change.address());
    change.lines().forEach(report);
    terminal.progress("Made %s of %s changes.".formatted(done.size(), plan.changes().size()));
  }

  /** Two runs with the same file may race, and then both succeed. */
  private void makeUnlessMade(Change change) {
    try {
      Requests.make(change, api);
    } catch (RestanteClientException refused) {
      if (refused.code() != ErrorCode.REVISION_CONFLICT || !isAsWanted(change)) {
        throw refused;
      }
    }
  }

  private boolean isAsWanted(Change change) {
    Address address = change.address();
    return change.wanted() != null
        && FULLY_SHOWN.contains(address.kind())
        && api.find(address.get(""))
            .filter(
                state ->
                    Comparison.of(change.wanted(), ExistingResource.of(address, state), false)
                        .isEmpty())
            .isPresent();
  }
}
