package io.restante.ctl.command;

import io.restante.ctl.api.Omitted;
import io.restante.ctl.definition.DefinitionReader;
import io.restante.ctl.definition.Definitions;
import io.restante.ctl.definition.Plan;
import io.restante.ctl.session.DependentWarnings;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Terminal;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options of {@code diff} and {@code apply}, which make the same plan. */
final class PlanOptions {
  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description = "The definitions in YAML, or - for the standard input.")
  String argument;

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description = "The same as the argument.")
  String option;

  @Option(
      names = "--prune",
      description = "Delete what the sections of the file lack, unless it has content.")
  boolean prune;

  @Option(
      names = "--secrets",
      description =
          "Write the secrets and headers of pushes again, because they cannot be compared.")
  boolean secrets;

  @Option(
      names = "--keep",
      split = ",",
      paramLabel = "KIND",
      description = "Prune none of these kinds: " + Omitted.WORDS + ".")
  List<String> keep = new ArrayList<>();

  @Option(
      names = "--skip-incomplete",
      description = "Leave out the schedules whose item the file lacks. Not with --prune.")
  boolean skipIncomplete;

  Plan plan(Session session) {
    if (prune && skipIncomplete) {
      throw Failure.invalid(
          "--skip-incomplete does not go with --prune, because a skipped schedule may replace a deleted one.");
    }
    if ((argument == null) == (option == null)) {
      throw Failure.invalid("Name one file of definitions, or - for the standard input.");
    }
    Terminal terminal = session.terminal();
    Definitions all =
        DefinitionReader.read(
            terminal.read(argument == null ? option : argument, DefinitionReader.LARGEST_FILE),
            terminal);
    Definitions file = session.chosenDomain().map(all::only).orElse(all);
    Plan plan =
        Plan.of(
            file,
            session.api(),
            terminal,
            new Plan.Mode(prune, secrets, skipIncomplete, Omitted.parse(keep)));
    plan.notes().forEach(terminal::note);
    plan.weakenedPrincipals().forEach(id -> DependentWarnings.showForGrants(session, id));
    return plan;
  }
}
