/**
 * Accepts AMQP connections, and moves their bytes over WebSocket, TCP and TLS. No code here waits,
 * because it runs on the threads of the sockets.
 */
package io.restante.amqp.socket;
