/**
 * The part that the AMQP endpoint and the engine of the resource adapter share. {@code resource}
 * calls the services that REST calls, and {@code lease} holds the messages of a consumer.
 */
package io.restante.protocol;
