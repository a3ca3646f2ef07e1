package io.restante.ctl.command;

import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    name = "completion",
    description = "Print the script that completes commands and options in bash and zsh.",
    footer = {
      "  source <(restantectl completion)",
      "  restantectl completion > /etc/bash_completion.d/restantectl"
    })
final class CompletionCommand implements Action {
  @Spec CommandSpec command;

  @Parameters(
      arity = "0..1",
      paramLabel = "SHELL",
      description = "bash or zsh. The script is the same.")
  String shell = "bash";

  @Override
  public ExitCode run(Session session) {
    if (!shell.matches("bash|zsh")) {
      throw Failure.invalid("There is no completion for " + shell + ". Use bash or zsh.");
    }
    AutoComplete.bash("restantectl", command.root().commandLine())
        .lines()
        .map(line -> line.replace('\t', ' '))
        .forEach(session.terminal()::print);
    return ExitCode.OK;
  }
}
