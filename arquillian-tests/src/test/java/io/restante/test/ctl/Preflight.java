package io.restante.test.ctl;

/** The command preflight, for the tests of other packages. */
public final class Preflight {
  private Preflight() {}

  /** Runs the command, which must fail, and returns its output. */
  public static String failing(Ctl ctl) {
    return ctl.run("preflight --no-ports").expect(1).out();
  }
}
