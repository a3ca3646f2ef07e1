package io.restante.ctl.session;

import io.restante.ctl.terminal.ExitCode;

/** A command. Picocli has set its options before it runs. */
public interface Action {
  ExitCode run(Session session);
}
