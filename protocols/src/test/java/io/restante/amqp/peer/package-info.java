/**
 * An AMQP client for tests. The module arquillian-tests gets this package as a test jar, so it may
 * use only proton-j and AssertJ.
 */
package io.restante.amqp.peer;
