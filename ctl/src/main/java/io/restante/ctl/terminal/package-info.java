/** The streams of a command, the texts that it reads and writes, and the ways in which it ends. */
package io.restante.ctl.terminal;
