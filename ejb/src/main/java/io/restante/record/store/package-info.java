/**
 * Kinds layer. The tables of collections and records, and the encryption of values. Uses only the
 * engine and the platform.
 */
package io.restante.record.store;
