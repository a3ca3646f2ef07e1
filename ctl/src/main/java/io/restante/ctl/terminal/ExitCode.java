package io.restante.ctl.terminal;

/** How a command ends. Scripts depend on the numbers. */
public enum ExitCode {
  OK(0, "Success."),
  FOUND(1, "diff has found differences, or status, check, preflight or from-artemis a problem."),
  INVALID(2, "The command line or a file is wrong. Nothing was changed."),
  UNREACHABLE(3, "The server cannot be reached, or cannot serve requests now."),
  REFUSED(4, "The server has refused the request."),
  PARTLY(5, "A command such as apply, redrive or purge has not done all of its work."),
  OUTPUT(6, "The output cannot be written."),
  INTERNAL(7, "An internal error of restantectl.");

  private final int number;
  private final String meaning;

  ExitCode(int number, String meaning) {
    this.number = number;
    this.meaning = meaning;
  }

  public int number() {
    return number;
  }

  public String meaning() {
    return meaning;
  }
}
