/** The same tests of queues over REST, session beans and AMQP. */
package io.restante.test.amqp.protocols;
