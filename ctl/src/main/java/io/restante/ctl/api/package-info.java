/** Finds the server, names its resources, and calls its routes through the Java client. */
package io.restante.ctl.api;
