/** Tests of transfers to other installations, and of transfers while processes are killed. */
package io.restante.test.transfer.peer;
