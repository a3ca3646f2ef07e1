/**
 * Implements the connections, sessions and contexts of JMS. Messages, producers and consumers are
 * those of Qpid JMS, whose network {@code LocalProvider} replaces. Nothing here is enlisted: the
 * engine joins the thread's transaction at each call.
 */
package io.restante.jms.connection;
