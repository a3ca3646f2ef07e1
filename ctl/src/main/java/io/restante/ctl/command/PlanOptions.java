package io.restante.ctl.command;

import io.restante.ctl.definition.DefinitionReader;
import io.restante.ctl.definition.Definitions;
import io.restante.ctl.definition.Plan;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Terminal;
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

  Plan plan(Session session) {
    if ((argument == null) == (option == null)) {
      throw Failure.invalid("Name one file of definitions, or - for the standard input.");
    }
    Terminal terminal = session.terminal();
    Definitions all =
        DefinitionReader.read(
            terminal.read(argument == null ? option : argument, DefinitionReader.LARGEST_FILE),
            terminal);
    Definitions file = session.chosenDomain().map(all::only).orElse(all);
    Plan plan = Plan.of(file, session.api(), terminal, new Plan.Mode(prune, secrets));
    plan.notes().forEach(terminal::note);
    return plan;
  }
}
