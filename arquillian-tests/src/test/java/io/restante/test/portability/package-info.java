/** Installs Restante on servers that differ from the one of the launcher. */
package io.restante.test.portability;
