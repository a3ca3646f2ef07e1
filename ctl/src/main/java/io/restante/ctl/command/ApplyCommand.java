package io.restante.ctl.command;

import io.restante.ctl.definition.Applier;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

@Command(
    name = "apply",
    description = "Create and change what a file of definitions has. It can be repeated.",
    footer = {
      "  restantectl apply restante.yaml",
      "  restantectl apply restante.yaml --domain shop --prune"
    })
final class ApplyCommand implements Action {
  @CommandLine.Mixin PlanOptions options;

  @Override
  public ExitCode run(Session session) {
    Terminal terminal = session.terminal();
    Applier applier = new Applier(options.plan(session), session.api(), terminal);
    applier.run(session.json() ? line -> {} : terminal::print);
    applier.problems().forEach(terminal::note);
    session.result(applier.toJson(), applier.summary());
    return applier.exitCode();
  }
}
