/** Edges layer. This node: how it starts, and which other nodes run on the same database. */
package io.restante.node;
