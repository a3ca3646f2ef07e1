package io.restante.ctl.command;

import io.restante.ctl.definition.Applier;
import io.restante.ctl.definition.Plan;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "apply",
    description = "Create and change what a file of definitions has. It can be repeated.",
    footer = {
      "  restantectl apply restante.yaml",
      "  restantectl apply restante.yaml --domain shop --prune --keep mailboxes,devices"
    })
final class ApplyCommand implements Action {
  @CommandLine.Mixin PlanOptions options;

  @Option(
      names = "--yes",
      description = "Do not ask before a deletion or a loss of data. Only a terminal is asked.")
  boolean yes;

  @Override
  public ExitCode run(Session session) {
    Terminal terminal = session.terminal();
    Plan plan = options.plan(session);
    plan.losses().forEach(terminal::note);
    if (terminal.hasPerson() && !yes && !(plan.deletions().isEmpty() && plan.losses().isEmpty())) {
      plan.deletions().forEach(terminal::note);
      if (!terminal.confirms("These steps cannot be undone. Continue?")) {
        throw Failure.invalid("Nothing was changed. To keep a kind, use --keep.");
      }
    }
    Applier applier = new Applier(plan, session.api(), terminal);
    applier.run(session.json() ? line -> {} : terminal::print);
    applier.problems().forEach(terminal::note);
    session.result(applier.toJson(), applier.summary());
    return applier.exitCode();
  }
}
