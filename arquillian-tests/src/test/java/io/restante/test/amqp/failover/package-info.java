/** Tests of AMQP clients whose node stops serving them. */
package io.restante.test.amqp.failover;
