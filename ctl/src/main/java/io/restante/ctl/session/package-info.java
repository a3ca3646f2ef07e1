/** What all commands share: the common options, the connection, and the forms of arguments. */
package io.restante.ctl.session;
