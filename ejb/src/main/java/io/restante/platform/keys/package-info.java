/** Platform layer. Encryption and hashing, with keys in a file outside the database. */
package io.restante.platform.keys;
