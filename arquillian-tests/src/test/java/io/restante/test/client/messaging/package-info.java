/** Tests of the connector for Reactive Messaging, with one application on two runtimes. */
package io.restante.test.client.messaging;
