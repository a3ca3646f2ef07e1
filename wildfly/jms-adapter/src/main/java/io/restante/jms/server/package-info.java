/** Reads the state of WildFly and the JTA transaction of a thread, for the resource adapter. */
package io.restante.jms.server;
