/** Engine layer. The audit trail: what administrators did, and what was refused. */
package io.restante.access.audit;
