/**
 * Connects the AMQP endpoint and the engine of the resource adapter to the resources. {@code
 * resource} calls the services that REST calls, and {@code lease} holds the messages of a consumer.
 */
package io.restante.protocol;
