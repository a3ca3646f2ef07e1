package io.restante.ctl.command;

import io.restante.ctl.preflight.DatabaseCheck;
import io.restante.ctl.preflight.Findings;
import io.restante.ctl.preflight.MachineCheck;
import io.restante.ctl.preflight.NameCheck;
import io.restante.ctl.preflight.PortCheck;
import io.restante.ctl.preflight.Variables;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Input;
import io.restante.ctl.terminal.Terminal;
import io.restante.server.EnvironmentFile;
import io.restante.server.NodeVariables;
import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "preflight",
    description = "Before a node starts, check its database, its key file and its ports.",
    footer = {
      "  sudo -u restante restantectl preflight --environment /etc/restante/environment",
      "  restantectl preflight --no-ports --json"
    })
final class PreflightCommand implements Action {
  @Option(
      names = "--environment",
      paramLabel = "FILE",
      description = "The EnvironmentFile of the server. It takes precedence over the environment.")
  String file;

  @Option(names = "--no-ports", description = "Check no port, because the node is running.")
  boolean noPorts;

  @Override
  public ExitCode run(Session session) {
    Terminal terminal = session.terminal();
    Findings findings = new Findings();
    Map<String, String> all = new HashMap<>(terminal.environment());
    if (file != null) {
      all.putAll(variablesOf(terminal.read(file, EnvironmentFile.LARGEST), findings));
    }
    Variables variables = new Variables(resolved(all, terminal));
    NameCheck.run(variables, findings);
    new DatabaseCheck(variables, findings, session.timeout()).run();
    new MachineCheck(variables, findings, terminal).run();
    if (!noPorts) {
      new PortCheck(variables, findings).run();
    }
    session.table("checks", "result check detail", findings.all());
    return findings.passed() ? ExitCode.OK : ExitCode.FOUND;
  }

  private static Map<String, String> variablesOf(Input file, Findings findings) {
    try {
      return EnvironmentFile.parse(
          file.name(), file.bytes(), line -> findings.warn("environment", line));
    } catch (IllegalArgumentException malformed) {
      throw Failure.invalid(malformed.getMessage());
    }
  }

  private static Map<String, String> resolved(Map<String, String> variables, Terminal terminal) {
    try {
      NodeVariables.requireKnownWords(variables);
      return NodeVariables.resolve(variables, terminal.path(""));
    } catch (IllegalArgumentException unusable) {
      throw Failure.invalid(unusable.getMessage() + '.');
    }
  }
}
