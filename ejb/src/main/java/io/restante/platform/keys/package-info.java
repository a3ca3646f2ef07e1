/** Encrypts and hashes, with keys in a file outside the database. */
package io.restante.platform.keys;
