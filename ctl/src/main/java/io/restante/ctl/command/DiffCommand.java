package io.restante.ctl.command;

import io.restante.ctl.definition.Plan;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;

@Command(
    name = "diff",
    description =
        "Show what apply would do, field by field. The exit code is 1 if anything differs.",
    footer = {
      "  restantectl diff restante.yaml",
      "  restantectl diff restante.yaml --prune --json"
    })
final class DiffCommand implements Action {
  @CommandLine.Mixin PlanOptions options;

  @Override
  public ExitCode run(Session session) {
    Plan plan = options.plan(session);
    session.result(plan.toJson(), plan.isEmpty() ? List.of("No differences.") : plan.lines());
    return plan.isEmpty() ? ExitCode.OK : ExitCode.FOUND;
  }
}
