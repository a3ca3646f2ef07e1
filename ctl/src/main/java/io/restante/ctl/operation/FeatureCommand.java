package io.restante.ctl.operation;

import io.restante.client.http.Request;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "feature",
    description = "Switch a feature on after an upgrade.",
    subcommands = {FeatureCommand.Enable.class},
    footer = {"  restantectl list features", "  restantectl feature enable queue-intake --yes"})
public final class FeatureCommand {
  @Command(
      name = "enable",
      description = "Switch a feature on for good.",
      footer = "  restantectl feature enable queue-intake --yes")
  static final class Enable implements Action {
    @Parameters(index = "0", paramLabel = "NAME", description = "The feature.")
    String name;

    @Option(names = "--yes", description = "Confirm it.")
    boolean yes;

    @Override
    public ExitCode run(Session session) {
      Session.requireYes(
          yes, "A feature cannot be switched off, and no build without it may start again.");
      return session.done(
          Request.post("/admin/features/{}/enable", name), "The feature " + name + " is on.");
    }
  }
}
