/** Tests of the AMQP endpoint, with real clients and with raw frames. */
package io.restante.test.amqp;
