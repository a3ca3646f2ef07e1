/** The command line {@code restantectl}. It reaches the server only through the HTTP API. */
package io.restante.ctl;
