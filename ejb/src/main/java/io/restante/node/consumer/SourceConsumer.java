package io.restante.node.consumer;

/**
 * An AMQP link or a message-driven bean.
 *
 * @param kind {@code LINK} or {@code BEAN}
 * @param name the client id of a link, or the class and the application of a bean
 * @param error what has stopped or failed a bean in the last five minutes, or null
 */
public record SourceConsumer(String node, String kind, String name, String error) {}
