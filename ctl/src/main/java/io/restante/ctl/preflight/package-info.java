/**
 * Checks a machine and its database before a node starts. It needs no server and changes nothing.
 */
package io.restante.ctl.preflight;
