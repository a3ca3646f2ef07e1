/**
 * Edges layer. The table {@code restante_decision} in the databases of applications, and how a node
 * finds and reaches them.
 */
package io.restante.transaction.lastresource.table;
