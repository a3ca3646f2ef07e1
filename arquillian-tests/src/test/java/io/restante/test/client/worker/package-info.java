/** Tests of the workers and readers of the Java client. */
package io.restante.test.client.worker;
