/** The commands that act on stored content or on the installation, with their help texts. */
package io.restante.ctl.operation;
