/** The Java client of Restante. Begin with {@link io.restante.client.RestanteClient}. */
package io.restante.client;
