/** Moves the content of messages between files and the server. */
package io.restante.ctl.content;
