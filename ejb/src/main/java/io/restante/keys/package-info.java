/** Keeps the released class name of the command for key files. */
package io.restante.keys;
