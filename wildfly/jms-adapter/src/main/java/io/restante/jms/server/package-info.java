/** What the adapter asks WildFly: its state, and the transaction of a thread. */
package io.restante.jms.server;
