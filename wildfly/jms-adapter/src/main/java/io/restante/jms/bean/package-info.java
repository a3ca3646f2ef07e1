/** Delivers messages to message-driven beans. Begin to read at {@code MdbReceiver}. */
package io.restante.jms.bean;
