package io.restante.ctl.definition;

import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Api;
import io.restante.ctl.api.Kind;
import io.restante.ctl.api.Omitted;
import io.restante.ctl.terminal.Terminal;
import io.restante.ctl.terminal.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The changes that make a server match a file, in the order in which they are made. */
public final class Plan {
  private static final Omitted OF_APPLICATIONS = new Omitted(Set.of(Kind.MAILBOX), true);

  private final Definitions file;
  private final Orphans orphans;
  private final List<Change> changes = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private int unpruned;

  /**
   * The options of a plan.
   *
   * @param writesSecrets whether the secrets of pushes count as changed
   * @param skipsIncomplete whether a schedule without its item is an obstacle, and no error
   */
  public record Mode(boolean prune, boolean writesSecrets, boolean skipsIncomplete, Omitted kept) {
    public static final Mode USUAL = new Mode(false, false);

    public Mode(boolean prune, boolean writesSecrets) {
      this(prune, writesSecrets, false, Omitted.NOTHING);
    }
  }

  Plan(Definitions file, Snapshot server, Orphans orphans, Mode mode) {
    this.file = file;
    this.orphans = orphans;
    file.all().forEach(wanted -> compare(wanted, server, mode));
    Validation.check(file, server, changes, mode.skipsIncomplete());
    Pruning pruning = new Pruning(file, server, mode.kept());
    if (mode.prune()) {
      changes.addAll(pruning.deletions());
      if (changes.stream()
          .anyMatch(
              change ->
                  change.wanted() == null
                      && !change.address().kind().isForward()
                      && OF_APPLICATIONS.has(change.address(), change.present().state()))) {
        notes.add("If applications create mailboxes or devices, add: --keep mailboxes,devices");
      }
      pruning
          .keptPushes()
          .forEach(
              push ->
                  notes.add(
                      "The file lacks the %s. It stays, unless the file has version: 2."
                          .formatted(push)));
    } else {
      unpruned += pruning.extras().size();
    }
    noteMissingRoutes(server);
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
  public static Plan of(Definitions file, Api api, Terminal terminal, Mode mode) {
    Snapshot server = new Installation(api, terminal, mode.kept()).around(file, mode.prune());
    // A command with one definition gets the server's answer at once, and writes only what it
    // names.
    boolean isFile = file.source() != null;
    Plan plan =
        new Plan(file, server, isFile ? Orphans.read(file, api, terminal) : Orphans.NONE, mode);
    FileErrors errors = new FileErrors(file.source());
    ScheduleTrial.run(plan, api, terminal, errors);
    if (isFile) {
      FilterTrial.run(plan, api, errors);
    }
    errors.throwIfAny();
    return plan;
  }

  public boolean isEmpty() {
    return changes.isEmpty();
  }

  /** Returns true if the plan only creates things. */
  public boolean onlyCreates() {
    return changes.stream().allMatch(change -> change.present() == null);
  }

  /** Returns a line for each step that cannot be undone. */
  public List<String> deletions() {
    return changes.stream()
        .filter(change -> change.wanted() == null && change.obstacle() == null)
        .flatMap(change -> change.lines().stream())
        .toList();
  }

  /** Returns a line for each change of settings that deletes data. */
  public List<String> losses() {
    return changes.stream()
        .filter(change -> change.obstacle() == null)
        .flatMap(change -> Losses.of(change).stream().map(loss -> change.address() + ": " + loss))
        .toList();
  }

  /** Returns the ids of the principals that lose grants, or are disabled. */
  public List<String> weakenedPrincipals() {
    return changes.stream()
        .filter(change -> change.address().kind() == Kind.PRINCIPAL && change.obstacle() == null)
        .filter(
            change ->
                change.wanted() == null
                    || change.differences().stream()
                        .anyMatch(each -> each.field().equals("grants") && each.to() == null))
        .map(change -> change.present().state().text("principalId"))
        .toList();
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

  private void compare(Definition wanted, Snapshot server, Mode mode) {
    ExistingResource present = server.get(wanted.address());
    boolean isPush = wanted.address().kind() == Kind.PUSH;
    List<Difference> differences =
        isPush
            ? Pushes.compare(wanted, present, mode.writesSecrets())
            : Comparison.of(wanted, present, false);
    if (isPush && present == null && !wanted.settings().containsKey("secret")) {
      notes.add(
          "The %s has no secret, so it gets one that is not shown. For one that you know: restantectl push retry %s --new-secret --domain %s"
              .formatted(
                  wanted.address(),
                  resource(wanted.address().parent()),
                  wanted.address().domain()));
    }
    if (present != null && wanted.address().kind() == Kind.PRINCIPAL) {
      List<Difference> withRemovals = Comparison.of(wanted, present, true);
      if (server.isCaller(present)) {
        differences = keepingAccess(present, withRemovals);
      } else if (mode.prune()) {
        differences = withRemovals;
      } else {
        unpruned += withRemovals.size() - differences.size();
      }
    }
    if (present != null) {
      differences =
          Stream.concat(differences.stream(), orphans.of(wanted.address()).stream()).toList();
    }
    if (present == null || !differences.isEmpty() || present.isDisabled()) {
      Change change = new Change(wanted, present, differences, null);
      changes.add(
          new Change(
              wanted,
              present,
              differences,
              Validation.lacksItem(wanted, present)
                  ? "The file lacks the content of its item. Add it to the field send."
                  : ChangePreconditions.ofChange(change, server)));
    }
  }

  /** The server accepts such a name, and notices it only at the first dead letter. */
  private void noteMissingRoutes(Snapshot server) {
    Set<Address> deleted =
        changes.stream()
            .filter(change -> change.wanted() == null && change.obstacle() == null)
            .map(Change::address)
            .collect(Collectors.toSet());
    for (Definition source : file.all()) {
      source.routes().stream()
          .filter(target -> !file.has(target))
          .filter(target -> server.get(target) == null || deleted.contains(target))
          .forEach(
              target ->
                  notes.add(
                      "Warning: %s moves messages to %s, which %s. They stay in their source until you create it."
                          .formatted(
                              source.address(),
                              target,
                              deleted.contains(target)
                                  ? "--prune deletes"
                                  : "does not exist, or is hidden from you")));
    }
  }

  /** The short name of a group would name a queue if its topic is called {@code queues}. */
  private static String resource(Address source) {
    return source.kind() == Kind.GROUP
        ? "topics/" + source.parent().name() + "/groups/" + source.name()
        : source.name();
  }

  /** The caller may have signed in with its subject, so a new subject could lock it out too. */
  private List<Difference> keepingAccess(ExistingResource caller, List<Difference> all) {
    List<Difference> harmless =
        all.stream().filter(d -> d.from() == null || d.field().equals("kind")).toList();
    if (harmless.size() < all.size()) {
      notes.add(caller.address() + " is your own, so it keeps its grants and its subject.");
    }
    return harmless;
  }
}
