package io.restante.ctl.command;

import io.restante.ctl.preflight.DatabaseCheck;
import io.restante.ctl.preflight.EnvironmentFile;
import io.restante.ctl.preflight.Findings;
import io.restante.ctl.preflight.MachineCheck;
import io.restante.ctl.preflight.Variables;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Terminal;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "preflight",
    description = "Before a node starts, check its database, its key file and its ports.",
    footer = {
      "  sudo -u wildfly restantectl preflight --environment /etc/restante/environment",
      "  restantectl preflight --ports 8180,8543,10090 --json"
    })
final class PreflightCommand implements Action {
  @Option(
      names = "--environment",
      paramLabel = "FILE",
      description = "The EnvironmentFile of the server. Default: the present environment.")
  String file;

  @Option(
      names = "--ports",
      paramLabel = "PORT",
      split = ",",
      description = "The ports that must be free. Default: 8080,8443,9990.")
  List<Integer> ports = new ArrayList<>(List.of(8080, 8443, 9990));

  @Option(names = "--no-ports", description = "Check no port, because the node is running.")
  boolean noPorts;

  @Option(
      names = "--bind",
      paramLabel = "ADDRESS",
      description = "Their address. Default: 127.0.0.1.")
  InetAddress address = InetAddress.getLoopbackAddress();

  @Override
  public ExitCode run(Session session) {
    List<Integer> wanted = noPorts ? List.of() : ports;
    wanted.forEach(port -> Session.requireRange("--ports", port, 1, 0xFFFF));
    Terminal terminal = session.terminal();
    Findings findings = new Findings();
    Variables variables =
        new Variables(
            file == null
                ? terminal.environment()
                : EnvironmentFile.read(terminal.read(file, EnvironmentFile.LARGEST), findings));
    new DatabaseCheck(variables, findings, session.timeout()).run();
    new MachineCheck(variables, findings, terminal).run(address, wanted);
    session.table("checks", "result check detail", findings.all());
    return findings.passed() ? ExitCode.OK : ExitCode.FOUND;
  }
}
