/** Edges layer. The readiness of this node. */
package io.restante.node.health;
