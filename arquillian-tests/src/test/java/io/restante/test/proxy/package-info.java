/** An HTTP proxy that injects failures of the network between any client and a server. */
package io.restante.test.proxy;
