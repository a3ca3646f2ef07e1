/**
 * Finds the databases of applications, and reads and writes their table {@code restante_decision}.
 */
package io.restante.transaction.lastresource.table;
