/** The programs of docs/guides/amqp-clients.md, and the tests that run them. */
package io.restante.test.amqp.examples;
