/**
 * An application with the examples of the connector's README. It runs on WildFly and on Quarkus.
 */
package io.restante.test.client.messaging.shop;
