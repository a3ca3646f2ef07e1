/** An application whose transactions do what a script says. */
package io.restante.test.decision.ledger;
