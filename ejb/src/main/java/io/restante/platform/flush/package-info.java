/**
 * Keeps answers back until the rows that they rest on are on the database's disk (ADR 94). Begin to
 * read at {@link io.restante.platform.flush.FlushBarrier}.
 */
package io.restante.platform.flush;
