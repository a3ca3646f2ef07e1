package io.restante.ctl.command;

import io.restante.ctl.terminal.ExitCode;

/** A command. Picocli has set its options before it runs. */
interface Action {
  ExitCode run(Session session);
}
