/** The commands, one in each class, with their options and help texts. */
package io.restante.ctl.command;
