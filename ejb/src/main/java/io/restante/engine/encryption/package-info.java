/**
 * Key rotation: which keys the tables still need, and the encryption of old rows with the current
 * key.
 */
package io.restante.engine.encryption;
