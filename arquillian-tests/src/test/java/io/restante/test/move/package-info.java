/** Tests of expiry, and of the queues to which dead letters are moved. */
package io.restante.test.move;
