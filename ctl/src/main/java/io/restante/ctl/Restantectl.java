package io.restante.ctl;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The entry point of {@code restantectl}. */
@Command(
    name = "restantectl",
    description = "The command line of Restante.",
    mixinStandardHelpOptions = true)
public final class Restantectl {
  private Restantectl() {}

  /** Runs one command, and ends the process with its exit code. */
  public static void main(String[] arguments) {
    var line = new CommandLine(new Restantectl());
    String version = Restantectl.class.getPackage().getImplementationVersion();
    line.getCommandSpec().version("restantectl " + version);
    System.exit(line.execute(arguments));
  }
}
