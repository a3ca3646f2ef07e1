/**
 * The resource adapter {@code restante}: Jakarta Messaging for applications on the server. It is a
 * module of the server, so the EAR can be replaced while applications run (ADR 55).
 *
 * <p>{@code bean} delivers to message-driven beans, and {@code connection} has connections and
 * contexts. Both call the engine of the EAR through {@code spi}.
 */
package io.restante.jms;
