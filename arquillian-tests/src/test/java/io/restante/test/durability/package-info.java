/**
 * Tests that answers stay true after kills of the server and the database. {@link
 * io.restante.test.durability.Traffic} runs clients and remembers their answers. {@link
 * io.restante.test.durability.StoredMailbox} reads what the database has. A {@link
 * io.restante.test.durability.Workload} does the same for another kind of resource.
 */
package io.restante.test.durability;
