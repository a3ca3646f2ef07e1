/**
 * Encrypted sessions between clients of a real server. The module restante-sessions tests its store
 * itself.
 */
package io.restante.test.client.session;
