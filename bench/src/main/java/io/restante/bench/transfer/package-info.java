/** The benchmark of forwards. It uses the clients of the benchmark of queues. */
package io.restante.bench.transfer;
