/** Records and reads the audit trail: the actions of administrators, and refused requests. */
package io.restante.access.audit;
