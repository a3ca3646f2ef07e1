/**
 * The common parts of all kinds of resources: domains, cursors, and the lists for operators. {@link
 * io.restante.engine.resource.ResourceLists} filters, sorts and pages. A {@link
 * io.restante.engine.resource.ListedKind} has the tables and columns of a kind.
 */
package io.restante.engine.resource;
