/** The keys with which a client encrypts its store. This package uses only the JDK. */
package io.restante.client.session.key;
