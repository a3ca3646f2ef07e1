/** Checks the readiness of this node, and reports that of all nodes. */
package io.restante.node.health;
