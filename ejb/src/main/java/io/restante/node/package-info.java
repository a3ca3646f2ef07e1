/** Starts this node, and tracks the other nodes that run on the same database. */
package io.restante.node;
