/** The tables of collections and records, and the encryption of values. */
package io.restante.record.store;
